// The shared files of dist/, for scripts/build/bundle.mjs. An app's bundler drops a file that it
// does not use, but no schema within a file. Each file has the sources that its pattern matches and
// those that they import, unless an earlier file has them.
export default [
  { name: "msgpack", test: /\b(?:read-any|write-any|marked-texts|places|utf8|limits)\.ts$/ },
  {
    name: "clients",
    test: /\b(?:requests|schema.replies|hello|credentials|decode-from|json-text|pieces)\.ts$|src.legacy\b/,
  },
  { name: "all-replies", test: /\ball-replies\.ts$/ },
  { name: "spaces", test: /\bspaces.keys\.ts$/ },
  { name: "compressed", test: /\b(?:columns|compressed)\.ts$/ },
  { name: "servers", test: /\b(?:pulled-frame|log-entry|worker-messages)\.ts$/ },
];
