import { expect, it } from "vitest";
import { mayTrustPrivateAuthority, type Runtime } from "./default-authorities.js";

const config = { target_defaults: {}, variables: {} };

it.each<Partial<Runtime>>([
  { env: { NODE_EXTRA_CA_CERTS: "ca.crt" } },
  { env: { NODE_USE_SYSTEM_CA: "1" } },
  { env: { NODE_OPTIONS: "--no-warnings --use-system-ca" } },
  { execArgv: ["--use_openssl_ca"] },
  { config: { ...config, target_defaults: { defines: ["NODE_OPENSSL_CERT_STORE"] } } },
  { config: { ...config, variables: { openssl_system_ca_path: "ca.crt" } } },
])("Node may trust a private authority with %j", (given) => {
  expect(mayTrustPrivateAuthority({ env: {}, execArgv: [], config, ...given })).toBe(true);
});
