/** How a dialling server proves who it is, and checks the same of the server that answers. The counterpart is `introduction.ts`. */
import { randomBytes } from "node:crypto";
import { encodeCredentials, type Challenge } from "@vclock/protocol";
import type { Self } from "../net/handshake.js";
import { NONCE_BYTES, proofOf, type ClusterSecrets, type Secret } from "./cluster-secrets.js";

/** The first frame of a call. @param nonce empty if this server has no secret to prove */
export function credentialsOf(
  { name }: Self,
  dialled: string,
  version: number,
  nonce: Uint8Array = new Uint8Array(),
): Uint8Array {
  return encodeCredentials({ type: "credentials", version, role: "server", name, dialled, nonce });
}

export class Announcement {
  /** The first frame. The other side answers with a challenge. */
  readonly credentials: Uint8Array;
  readonly #secrets: ClusterSecrets;
  readonly #self: Self;
  readonly #dialled: string;
  readonly #nonce: Uint8Array = randomBytes(NONCE_BYTES);

  constructor(secrets: ClusterSecrets, self: Self, dialled: string, version: number) {
    this.#secrets = secrets;
    this.#self = self;
    this.#dialled = dialled;
    this.credentials = credentialsOf(self, dialled, version, this.#nonce);
  }

  /**
   * Checks the other side's proofs.
   *
   * @returns the secrets that both sides know, and the frame that proves the same to the other side
   */
  answer({ nonce, proofs }: Challenge): { secrets: readonly Secret[]; proof: Uint8Array } {
    const meeting = {
      cluster: this.#self.cluster,
      dialler: this.#self.name,
      dialled: this.#dialled,
      diallerNonce: this.#nonce,
      acceptorNonce: nonce,
    };
    const secrets = this.#secrets.provedBy(proofs, "accepts", meeting);
    const own = secrets.map((secret) => proofOf(secret, "dials", meeting));
    return { secrets, proof: encodeCredentials({ type: "proof", proofs: own }) };
  }
}
