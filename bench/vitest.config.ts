import { packageTests } from "../scripts/vitest/config.js";

// No test leaves anything behind in its process, so all files of a worker can share what they
// import.
export default packageTests(import.meta.dirname, { isolate: false });
