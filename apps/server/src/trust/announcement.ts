/** How a dialling server proves who it is, and checks the same of the server that answers. The counterpart is `introduction.ts`. */
import { randomBytes } from "node:crypto";
import { encodeCredentials, CREDENTIALS_VERSION, type Challenge } from "@vclock/protocol";
import type { Self } from "../net/handshake.js";
import { NONCE_BYTES, proofOf, type ClusterSecrets, type Secret } from "./cluster-secrets.js";

export class Announcement {
  /** The first frame. The other side answers with a challenge. */
  readonly credentials: Uint8Array;
  readonly #secrets: ClusterSecrets;
  readonly #self: Self;
  readonly #dialled: string;
  readonly #nonce: Uint8Array = randomBytes(NONCE_BYTES);

  constructor(secrets: ClusterSecrets, self: Self, dialled: string) {
    this.#secrets = secrets;
    this.#self = self;
    this.#dialled = dialled;
    this.credentials = encodeCredentials({
      type: "credentials",
      version: CREDENTIALS_VERSION,
      role: "server",
      name: self.name,
      dialled,
      nonce: this.#nonce,
    });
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
