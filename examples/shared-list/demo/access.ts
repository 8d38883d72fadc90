/** The issuer's entry in the access file: all the backend that the app has. */
export function issuerAt(port: number) {
  return {
    issuer: "demo",
    audience: "list",
    jwks: `http://127.0.0.1:${port}/demo/jwks`,
    write: ["users/{sub}/"],
    watch: ["users/{sub}/"],
    spaces: "spaces/",
    rules: { "comments/": { write: "author", role: "reader" } },
    storageBytes: 200_000_000,
  };
}
