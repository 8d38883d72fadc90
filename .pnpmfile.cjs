module.exports = {
  hooks: {
    // Gives pnpm the development tools, which package.json lists in `toolDependencies`. npm reads
    // package.json too, when it installs `vc` from git, and stops at a version like `catalog:` or
    // `workspace:*` among `devDependencies`. `dependencies` are only for npm.
    readPackage: (manifest) =>
      manifest.toolDependencies === undefined
        ? manifest
        : { ...manifest, dependencies: {}, devDependencies: manifest.toolDependencies },

    // changesets makes a major release when a peer dependency leaves its range. So the server's
    // range for `@vclock/nats` is open in this repository, and is narrowed to their common version
    // here.
    beforePacking(manifest) {
      if (manifest.name === "@vclock/server") {
        manifest.peerDependencies["@vclock/nats"] = `^${manifest.version}`;
      }
      return manifest;
    },
  },
};
