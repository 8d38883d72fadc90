/** Opens a connection: a link of the transport, then the hello in both directions. */
import {
  checkHello,
  decodeHelloReply,
  encodeCredentials,
  encodeHello,
  FrameDecoder,
  PROTOCOL_VERSION,
} from "@vclock/protocol";
import { CAPABILITIES, LISTING_CREDENTIALS_VERSION } from "@vclock/protocol/internal";
import { ConnectFailedError, ProtocolViolationError, type VclockError } from "../api/errors.js";
import { TLS_ALERT, tlsRequired } from "./refusal.js";
import { errorOfRefusal } from "./server-error.js";
import { deadlineIn, onDeadline } from "../time/steady-time.js";
import {
  type Fault,
  type Input,
  type ServerAddress,
  type Transport,
  UNREACHABLE_HINT,
} from "../transport/link.js";
import { WEBSOCKET_HINT } from "../transport/websocket.js";
import { type Dialled, negotiate, type Opened, type Opening } from "./versions.js";

export interface DialOptions {
  readonly cluster: string;
  readonly agent: string;
  readonly token: string | undefined;
  readonly transport: Transport;
  readonly connectTimeoutMs: number;
}

/**
 * Connects, and exchanges hellos.
 *
 * @param signal closes the link if it fires earlier
 * @param last an earlier connection to the same server
 * @throws a {@link VclockError}; the link is closed then
 */
export async function dial(
  address: ServerAddress,
  options: DialOptions,
  signal: AbortSignal,
  last?: Opened,
): Promise<Opened> {
  const deadlineMs = deadlineIn(options.connectTimeoutMs);
  const connect = (opening: Opening): Promise<Dialled> =>
    handshake(address, opening, options, deadlineMs, signal);
  return negotiate(connect, last, signal);
}

/** The frames with which a client opens a connection: its credentials, if any, and its hello. */
export function openingFrames(
  version: Opening,
  { cluster, agent, token }: Pick<DialOptions, "cluster" | "agent" | "token">,
): Uint8Array[] {
  const role = "client";
  const capabilities = version === LISTING_CREDENTIALS_VERSION ? CAPABILITIES : undefined;
  const hello = encodeHello({
    type: "hello",
    version: PROTOCOL_VERSION,
    cluster,
    role,
    agent,
    capabilities,
  });
  if (version === undefined) return [hello];
  return [encodeCredentials({ type: "credentials", version, role, token }), hello];
}

/**
 * Connects with one version of the credentials, and waits for the server's hello.
 *
 * @throws a {@link VclockError}; the link is closed then
 */
export function handshake(
  address: ServerAddress,
  opening: Opening,
  options: DialOptions,
  deadlineMs: number,
  signal: AbortSignal,
): Promise<Dialled> {
  const { cluster, token, transport, connectTimeoutMs } = options;
  return new Promise((resolve, reject) => {
    const input: Input = { take: (chunk) => receive(chunk) };
    const link = transport(address, openingFrames(opening, options), input);
    const decoder = new FrameDecoder();
    let isOver = false;

    const stop = (): void => {
      isOver = true;
      stopTimer();
      signal.removeEventListener("abort", onAbort);
      // Buffer any further bytes until the `Connection` takes over.
      input.take = (rest) => decoder.push(rest);
    };
    const fail = (error: VclockError): void => {
      stop();
      void link.close();
      reject(error);
    };
    const server = address.text;
    const unreachable = ({ what, hint = WEBSOCKET_HINT, ...details }: Fault): void => {
      if (!isOver) fail(new ConnectFailedError(`${server} ${what}`, { ...details, hint, server }));
    };
    const onAbort = (): void => unreachable({ what: "was abandoned", hint: UNREACHABLE_HINT });
    const stopTimer = onDeadline(deadlineMs, () => {
      const what = `did not answer within ${connectTimeoutMs} ms`;
      unreachable({ what, detail: "no-answer", hint: UNREACHABLE_HINT });
    });
    signal.addEventListener("abort", onAbort, { once: true });
    if (signal.aborted) onAbort();
    void link.lost.then(unreachable);

    const receive = (chunk: Uint8Array): void => {
      const isAlert = decoder.bufferedBytes === 0 && chunk[0] === TLS_ALERT;
      if (isAlert) return fail(tlsRequired(address.text));
      try {
        decoder.push(chunk);
        const body = decoder.next();
        if (body === undefined) return;
        const hello = decodeHelloReply(body);
        if (hello.type === "refusal") return fail(errorOfRefusal(hello, server, token));
        const objection = checkHello(hello, { cluster, roles: ["server"] });
        if (objection !== undefined) return fail(errorOfRefusal(objection, address.text));
        stop();
        resolve({ link, hello, decoder, input });
      } catch (cause) {
        fail(
          new ProtocolViolationError(`${address.text} does not use vclock's protocol`, {
            server: address.text,
            cause,
            hint: "Is it a vclock server's client port?",
          }),
        );
      }
    };
  });
}
