/** One stream of changes, as a device opens it, on a connection of its own. */
import { VersionVector } from "@vclock/clock";
import {
  type ChangesReply,
  type ChangesRequest,
  type ClientReply,
  decodeClientReply,
} from "@vclock/protocol";
import {
  decodeStreamMessage,
  encodeStreamMessage,
  type StreamEnd,
} from "@vclock/protocol/internal";
import type { TestClient } from "./client.js";
import { waitFor } from "./wait-for.js";

const PATIENT_MS = 60_000;
const WIDE = 1 << 30;

export const listing = (prefix: string, more: Partial<ChangesRequest> = {}) =>
  ({
    type: "changes",
    prefix,
    device: { writer: "w", prefixes: [] },
    since: VersionVector.empty,
    session: undefined,
    limit: 1_000,
    unmerged: false,
    waitMs: 0,
    timeoutMs: PATIENT_MS,
    ...more,
  }) as const;

export class TestStream {
  readonly #client: TestClient;
  readonly #id: number;
  readonly #messages: (ClientReply | StreamEnd)[] = [];

  constructor(client: TestClient, prefix: string, more: Partial<ChangesRequest> = {}) {
    this.#client = client;
    this.#id = client.post(listing(prefix, { window: WIDE, ...more }));
  }

  /** A watch that begins with all keys of the prefix. Resolves when they have arrived. */
  static async watch(client: TestClient, prefix: string, more: Partial<ChangesRequest> = {}) {
    const stream = new TestStream(client, prefix, { waitMs: PATIENT_MS, ...more });
    await waitFor("the first reply", () => stream.replies.length > 0, PATIENT_MS);
    return stream;
  }

  get messages(): readonly (ClientReply | StreamEnd)[] {
    for (const body of this.#client.raw.frames.splice(0))
      this.#messages.push(decodeStreamMessage("streamEnd", body) ?? decodeClientReply(body));
    return this.#messages.filter(({ id }) => id === this.#id);
  }

  get replies(): ChangesReply[] {
    return this.messages.filter((each) => each.type === "changesReply");
  }

  get keys(): string[] {
    return this.replies.flatMap(({ changes }) => changes.map(({ key }) => key));
  }

  credit(window: number = WIDE, taken: number = this.replies.length): void {
    const credit = { id: this.#id, taken, window, bytesMax: 1 << 20 };
    this.#client.raw.send(encodeStreamMessage({ type: "credit", ...credit }));
  }

  async until(key: string): Promise<void> {
    await waitFor(key, () => this.keys.includes(key), PATIENT_MS);
  }

  /** Resolves when the server has handled all that was sent, and what it sent has arrived. */
  async settle(): Promise<void> {
    const id = this.#client.post(listing("users/nobody/", { since: undefined }));
    const isAnswered = () => this.messages && this.#messages.some((each) => each.id === id);
    await waitFor("a reply", isAnswered, PATIENT_MS);
  }

  /** The stream's last message. */
  end(): Promise<ClientReply | StreamEnd> {
    const last = () => this.messages.find(({ type }) => type !== "changesReply");
    return waitFor("the end of the stream", last, PATIENT_MS);
  }
}
