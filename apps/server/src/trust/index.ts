/**
 * The test of a server's TLS files, for programs that check a configuration. Loads neither the
 * store nor sockets.
 *
 * @packageDocumentation
 */
export {
  certificateFault,
  type CertificateFault,
  type CertificateUse,
  type TlsPems,
} from "./certificate-fault.js";
