/** Which authorities Node trusts if a server has no `tls.ca`. */
import tls from "node:tls";

/** The parts of `process` that decide it. */
export interface Runtime {
  readonly env: NodeJS.ProcessEnv;
  readonly execArgv: readonly string[];
  readonly config: {
    readonly target_defaults: { readonly defines?: readonly string[] };
    readonly variables: object;
  };
}

const VARIABLES = ["NODE_EXTRA_CA_CERTS", "NODE_USE_SYSTEM_CA"];
const FLAG = /--use[-_](?:openssl|system)[-_]ca/;

/**
 * Whether Node may trust more than the public authorities that it comes with. Node cannot list the
 * store of OpenSSL, so this looks at how it was started and built.
 */
export function mayTrustPrivateAuthority({ env, execArgv, config }: Runtime = process): boolean {
  return (
    VARIABLES.some((name) => Boolean(env[name])) ||
    [...execArgv, env["NODE_OPTIONS"] ?? ""].some((flags) => FLAG.test(flags)) ||
    isBuiltForSystemStore(config) ||
    listsOtherAuthority()
  );
}

/** Linux distributions often build Node in this way. */
function isBuiltForSystemStore({ target_defaults: target, variables }: Runtime["config"]): boolean {
  const hasPath =
    "openssl_system_ca_path" in variables && Boolean(variables.openssl_system_ca_path);
  return hasPath || target.defines?.includes("NODE_OPENSSL_CERT_STORE") === true;
}

/** In newer versions of Node, a program can list and replace the default authorities. */
function listsOtherAuthority(): boolean {
  const { getCACertificates } = tls as { getCACertificates?: () => readonly string[] };
  return getCACertificates?.().some((pem) => !tls.rootCertificates.includes(pem)) === true;
}
