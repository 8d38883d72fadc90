// Builds the published packages from nothing. The first step of `npm run release:publish`.
import { rebuild } from "./build.mjs";

rebuild();
