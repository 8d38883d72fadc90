#!/usr/bin/env node
"use strict";
// CommonJS (see package.json beside it), because Node starts faster without its loader of ES
// modules.
const module_ = require("node:module");
const { existsSync } = require("node:fs");
const path = require("node:path");

const bundle = path.join(__dirname, "../bundle/vc.cjs");
if (!existsSync(bundle)) {
  console.error(
    "error: vc is not built yet.\n  To build it:  npm run build\n  To build it and start three servers:  npm start",
  );
  process.exit(1);
}

// Makes later starts faster; since Node 22.8.
module_.enableCompileCache?.();
// Stack traces then name the source, not the bundle.
if (process.env.DEBUG) process.setSourceMapsEnabled(true);

const { start, loaders } = require(bundle);
void start(process.argv.slice(2), path.join(__dirname, ".."), loaders);
