/**
 * Preloaded into a server: shifts `Date.now` by the milliseconds in the file that `CLOCK_FILE`
 * names.
 */
const { readFileSync } = require("node:fs");

const now = Date.now;
Date.now = () => now() + Number(readFileSync(process.env.CLOCK_FILE, "utf8"));
