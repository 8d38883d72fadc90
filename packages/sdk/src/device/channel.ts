/** A bare connection that carries frames, for a caller with its own timeouts and retries. */
import { type FrameDecoder, REPLY_FRAME_BYTES_MAX, type ServerHello } from "@vclock/protocol";
import { LISTING_CREDENTIALS_VERSION } from "@vclock/protocol/internal";
import {
  ConnectionLostError,
  ProtocolViolationError,
  type VclockError,
  VersionMismatchError,
} from "../api/errors.js";
import { type DialOptions, handshake } from "../connection/dial.js";
import { outdatedWithout } from "../connection/outdated.js";
import type { Dialled } from "../connection/versions.js";
import type { BaseSettings } from "../options/settings.js";
import { deadlineIn } from "../time/steady-time.js";
import type { ServerAddress } from "../transport/link.js";

/**
 * After many failures, as on a device that was offline, Chromium delays each new WebSocket by up to
 * 5 seconds.
 */
const CONNECT_TIMEOUT_MS = 8_000;

export interface ChannelEvents {
  opened(hello: ServerHello, send: (frame: Uint8Array) => void): void;
  /** Bytes have arrived. @param bodies of the frames that they complete */
  received(bodies: readonly Uint8Array[]): void;
}

/**
 * Connects, and reports what arrives until the signal fires.
 *
 * @throws {VclockError} always, when the connection has ended
 */
export async function runChannel(
  address: ServerAddress,
  { cluster, agent, transport }: BaseSettings,
  token: string | undefined,
  events: ChannelEvents,
  signal: AbortSignal,
): Promise<never> {
  const options = { cluster, agent, token, transport, connectTimeoutMs: CONNECT_TIMEOUT_MS };
  const dialled = await dialLatest(address, options, signal);
  try {
    throw await relay(dialled, events, signal);
  } finally {
    dialled.input.take = () => {};
    await dialled.link.close();
  }
}

/** A device needs the latest credentials. Unlike a client, it cannot fall back to earlier ones. */
async function dialLatest(
  address: ServerAddress,
  options: DialOptions,
  signal: AbortSignal,
): Promise<Dialled> {
  const deadlineMs = deadlineIn(options.connectTimeoutMs);
  try {
    return await handshake(address, LISTING_CREDENTIALS_VERSION, options, deadlineMs, signal);
  } catch (error) {
    throw error instanceof VersionMismatchError ? outdatedWithout("devices", address.text) : error;
  }
}

/** Reports the hello and all frames after it. @returns why the connection has ended */
function relay(
  { link, hello, decoder, input }: Dialled,
  events: ChannelEvents,
  signal: AbortSignal,
): Promise<VclockError> {
  return new Promise((end) => {
    const lose = (): void => end(new ConnectionLostError(`Lost the connection to ${hello.name}`));
    if (signal.aborted) return lose();
    signal.addEventListener("abort", lose, { once: true });
    void link.lost.then(lose);

    const report = (): void => {
      if (signal.aborted) return;
      let bodies: Uint8Array[];
      try {
        bodies = completeBodies(decoder);
      } catch (cause) {
        return end(new ProtocolViolationError(`${hello.name} broke the protocol`, { cause }));
      }
      events.received(bodies);
    };
    decoder.frameBytesMax = REPLY_FRAME_BYTES_MAX;
    input.take = (chunk) => {
      decoder.push(chunk);
      report();
    };
    events.opened(hello, (frame) => link.write([frame]));
    // Frames may have arrived with the hello.
    report();
  });
}

function completeBodies(decoder: FrameDecoder): Uint8Array[] {
  const bodies: Uint8Array[] = [];
  for (let body = decoder.next(); body !== undefined; body = decoder.next()) bodies.push(body);
  return bodies;
}
