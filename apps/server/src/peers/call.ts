/** One attempt to connect to a peer: connects, proves who this server is, sends a hello and waits for the answer. */
import { connect, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import {
  CREDENTIALS_VERSION,
  decodeHelloReply,
  decodeProof,
  encodeHello,
  UnsupportedVersionError,
  type Refusal,
  type ServerHello,
} from "@vclock/protocol";
import { LISTING_CREDENTIALS_VERSION, formatAddress } from "@vclock/protocol/internal";
import { Connection } from "../net/connection.js";
import { helloOf, judgeAnswer, type PeerIdentity, type Self } from "../net/handshake.js";
import type { Limits } from "../config/limits.js";
import type { Member } from "../config/options.js";
import { Announcement, credentialsOf } from "../trust/announcement.js";
import { plainReason } from "../trust/certificate-fault.js";
import type { Trust, Trusted } from "../trust/trust.js";

export interface Dialled {
  readonly connection: Connection;
  readonly peer: PeerIdentity;
  readonly trusted: Trusted;
}

export interface DialFailure {
  /** What happened, for a log. */
  readonly reason: string;
  /** Set when the wrong server answered: waiting does not help, an operator must. */
  readonly refusal: Refusal | undefined;
}

/** How a connection is protected. */
export interface Protection {
  readonly tls: boolean;
  readonly proof: boolean;
}

export interface CallOptions {
  readonly self: Self;
  readonly member: Member;
  readonly limits: Limits;
  readonly trust: Trust;
  readonly protection: Protection;
  /** Whether to list capabilities. Older servers refuse such a call with `version`. */
  readonly lists: boolean;
  readonly onUp: (dialled: Dialled) => void;
  /** @param weaker set if the other side may accept a call with this protection */
  readonly onFailure: (failure: DialFailure, weaker: Protection | undefined) => void;
}

const NOT_VCLOCK: Refusal = {
  type: "refusal",
  code: "unknown-member",
  message: "This port does not use vclock's protocol. It may be an HTTP port.",
};

export class Call {
  readonly #options: CallOptions;
  readonly #connection: Connection;
  #timer: NodeJS.Timeout;
  #isOver = false;
  /** During a TLS handshake. */
  #isShakingHands = false;
  /** Set until the other side has answered it. */
  #announcement: Announcement | undefined;
  #trusted: Trusted = { secrets: [], lack: undefined };

  constructor(options: CallOptions) {
    this.#options = options;
    const { self, member, limits, trust, protection, lists } = options;
    if (protection.proof && trust.secrets !== undefined) {
      const version = lists ? LISTING_CREDENTIALS_VERSION : CREDENTIALS_VERSION;
      this.#announcement = new Announcement(trust.secrets, self, member.name, version);
    }
    const socket = open(options);
    this.#connection = new Connection({
      socket,
      stallMs: limits.stallMs,
      onFrame: (body) => {
        if (this.#isOver) return;
        if (this.#announcement === undefined) this.#hearHello(body);
        else this.#hearChallenge(body, this.#announcement);
      },
      onClosed: ({ reason, fault }) =>
        fault === "garbage" ? this.#fail(reason, NOT_VCLOCK) : this.#closed(reason),
    });
    const at = formatAddress(member);
    this.#timer = setTimeout(
      () => this.#fail(`no connection to ${at} in time`),
      limits.connectTimeoutMs,
    );
    socket.once("connect", () => {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(
        () => this.#fail(`no hello from ${at} in time`),
        limits.helloTimeoutMs,
      );
      this.#isShakingHands = protection.tls;
      if (!protection.tls) this.#begin();
    });
    socket.once("secureConnect", () => this.#begin());
  }

  giveUp(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
    this.#connection.destroy("given up");
  }

  #begin(): void {
    this.#isShakingHands = false;
    const { self, member, lists } = this.#options;
    if (this.#announcement !== undefined) this.#connection.send(this.#announcement.credentials);
    else if (lists) this.#sayHello(credentialsOf(self, member.name, LISTING_CREDENTIALS_VERSION));
    else this.#sayHello();
  }

  /** @param before goes in the same write: a server that closes with unread bytes resets the connection, and its refusal is lost */
  #sayHello(before: Uint8Array = new Uint8Array()): void {
    const { self, lists } = this.#options;
    this.#connection.send(Buffer.concat([before, encodeHello(helloOf(self, lists))]));
  }

  #hearChallenge(body: Uint8Array, announcement: Announcement): void {
    const { member, trust, protection } = this.#options;
    const challenge = decodeProof(body);
    if (challenge.type === "refusal") {
      // Servers of the first release have no proofs.
      const isOld = challenge.code === "version";
      this.#fail("refused", challenge, isOld ? { ...protection, proof: false } : undefined);
      return;
    }
    if (challenge.type !== "challenge") throw new Error("sent a proof instead of a challenge");
    const { secrets, proof } = announcement.answer(challenge);
    if (secrets.length === 0) {
      const lack = `${member.name} has not proved that it knows the cluster's secret`;
      if (!trust.allowsUnprotected) {
        this.#fail(lack, {
          type: "refusal",
          code: "unknown-member",
          detail: "no-secret",
          message: `${lack}.`,
        });
        return;
      }
      this.#trusted = { secrets, lack };
    } else {
      this.#trusted = { secrets, lack: undefined };
    }
    this.#announcement = undefined;
    this.#sayHello(proof);
  }

  #hearHello(body: Uint8Array): void {
    const { self, member, onUp } = this.#options;
    const answer = readAnswer(body);
    if (answer.type === "refusal") {
      this.#fail("refused", answer);
      return;
    }
    const verdict = judgeAnswer(self, member.name, answer);
    if (verdict.type === "peer") {
      this.#isOver = true;
      clearTimeout(this.#timer);
      onUp({ connection: this.#connection, peer: verdict.peer, trusted: this.#trusted });
    } else {
      this.#fail("not a peer", verdict.type === "refuse" ? verdict.refusal : undefined);
    }
  }

  #closed(reason: string): void {
    if (this.#isShakingHands) {
      const weaker = { ...this.#options.protection, tls: false };
      this.#fail(`no TLS connection: ${plainReason(reason)}`, undefined, weaker);
    } else {
      this.#fail(reason);
    }
  }

  #fail(reason: string, refusal?: Refusal, weaker?: Protection): void {
    if (this.#isOver) return;
    this.#isOver = true;
    clearTimeout(this.#timer);
    this.#connection.destroy(reason);
    this.#options.onFailure({ reason: refusal?.message ?? reason, refusal }, weaker);
  }
}

function open({ member, trust, protection }: CallOptions): Socket {
  const { host, port } = member;
  if (!protection.tls || trust.certificates === undefined) {
    return connect({ host, port, noDelay: true });
  }
  // With a secret to prove, a certificate for the host is enough.
  const isHostEnough = trust.secrets !== undefined;
  return connectTls({ ...trust.certificates.toMember(member, isHostEnough), host, port });
}

/** A hello of another version is as good as a refusal: it may hold nothing else that can be read. */
function readAnswer(body: Uint8Array): ServerHello | Refusal {
  try {
    return decodeHelloReply(body);
  } catch (error) {
    if (error instanceof UnsupportedVersionError) return error.refusal;
    throw error;
  }
}
