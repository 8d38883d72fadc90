/** Opens a connection: TCP, TLS if it is wanted, then the hello in both directions. */
import { connect as connectSocket, isIP, type Socket } from "node:net";
import { connect as connectTls, type SecureContext } from "node:tls";
import {
  checkHello,
  decodeHelloReply,
  encodeCredentials,
  encodeHello,
  FrameDecoder,
  PROTOCOL_VERSION,
} from "@vclock/protocol";
import { CAPABILITIES, LISTING_CREDENTIALS_VERSION } from "@vclock/protocol/internal";
import type { Address } from "@vclock/protocol/internal";
import { ConnectFailedError, ProtocolViolationError, type VclockError } from "../errors.js";
import { errorOfRefusal } from "../routing/server-error.js";
import { deadlineIn, onDeadline } from "../time/steady-time.js";
import { tlsFault, tlsRequired, type Fault } from "./tls.js";
import { type Dialled, type Input, negotiate, type Opened } from "./versions.js";

export interface DialOptions {
  readonly cluster: string;
  readonly agent: string;
  readonly token: () => string | undefined;
  readonly tls: SecureContext | undefined;
  readonly connectTimeoutMs: number;
}

/** All sockets read into this buffer, and their chunks are copied. For each `data` event, Node allocates as much anew. */
const readBuffer = Buffer.alloc(65_536);

/** The first byte of an alert, with which some servers answer a client without TLS. A hello begins with 0. */
const TLS_ALERT = 0x15;

/**
 * Connects, and exchanges hellos.
 *
 * @param signal closes the socket if it fires earlier
 * @param last an earlier connection to the same server
 * @throws a {@link VclockError}; the socket is closed then
 */
export async function dial(
  address: Address,
  options: DialOptions,
  signal: AbortSignal,
  last?: Opened,
): Promise<Opened> {
  const { cluster, agent } = options;
  const token = options.token();
  const role = "client";
  const deadlineMs = deadlineIn(options.connectTimeoutMs);
  const connect = (version: number | undefined): Promise<Dialled> => {
    const credentials =
      version === undefined
        ? new Uint8Array()
        : encodeCredentials({ type: "credentials", version, role, token });
    const capabilities = version === LISTING_CREDENTIALS_VERSION ? CAPABILITIES : undefined;
    const hello = encodeHello({
      type: "hello",
      version: PROTOCOL_VERSION,
      cluster,
      role,
      agent,
      capabilities,
    });
    const opening = Buffer.concat([credentials, hello]);
    return greet(address, opening, options, deadlineMs, signal);
  };
  return negotiate(connect, last, signal);
}

/** Connects, sends `opening`, and waits for the server's hello. */
function greet(
  address: Address,
  opening: Uint8Array,
  { cluster, tls, connectTimeoutMs }: DialOptions,
  deadlineMs: number,
  signal: AbortSignal,
): Promise<Dialled> {
  return new Promise((resolve, reject) => {
    const input: Input = { take: (chunk) => receive(chunk) };
    const socket = openSocket(address, tls, input).resume();
    const decoder = new FrameDecoder();
    let isReady = false;

    const stop = (): void => {
      stopTimer();
      signal.removeEventListener("abort", onAbort);
      socket.removeAllListeners();
      // What still arrives is for the connection.
      input.take = (rest) => decoder.push(rest);
    };
    const fail = (error: VclockError): void => {
      stop();
      socket.on("error", () => {}).destroy();
      reject(error);
    };
    const server = address.text;
    const unreachable = ({ what, ...details }: Fault, cause?: unknown): void =>
      fail(new ConnectFailedError(`${server} ${what}`, { ...details, server, cause }));
    const onAbort = (): void => unreachable({ what: "was abandoned", hint: HINT });
    const stopTimer = onDeadline(deadlineMs, () => {
      const what = `did not answer within ${connectTimeoutMs} ms`;
      unreachable({ what, detail: "no-answer", hint: HINT });
    });
    signal.addEventListener("abort", onAbort, { once: true });

    socket.on("error", (error: NodeJS.ErrnoException) => {
      const isOfTls = tls !== undefined && !(isReady && error.code === "ECONNRESET");
      unreachable(faultOf(error, isOfTls), error);
    });
    socket.on("close", () => {
      const hint =
        tls === undefined ? "Check the address, and whether the server requires TLS." : HINT;
      unreachable({ what: "closed the connection before its hello", hint });
    });
    // With TLS, the server's certificate has been checked by then.
    socket.on(tls === undefined ? "connect" : "secureConnect", () => {
      isReady = true;
      socket.setNoDelay(true).setKeepAlive(true);
      socket.write(opening);
    });
    const receive = (chunk: Uint8Array): void => {
      const isAlert = decoder.bufferedBytes === 0 && chunk[0] === TLS_ALERT;
      if (tls === undefined && isAlert) return fail(tlsRequired(address.text));
      try {
        decoder.push(chunk);
        const body = decoder.next();
        if (body === undefined) return;
        const hello = decodeHelloReply(body);
        if (hello.type === "refusal") return fail(errorOfRefusal(hello, address.text));
        const objection = checkHello(hello, { cluster, roles: ["server"] });
        if (objection !== undefined) return fail(errorOfRefusal(objection, address.text));
        socket.pause();
        stop();
        // An error without a listener would end the process before the new owner listens.
        socket.on("error", () => {});
        resolve({ socket, hello, decoder, input });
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

function openSocket({ host, port }: Address, tls: SecureContext | undefined, input: Input): Socket {
  const onread = {
    buffer: readBuffer,
    callback: (length: number) => {
      const chunk = Buffer.allocUnsafe(length);
      readBuffer.copy(chunk, 0, 0, length);
      input.take(chunk);
      return true;
    },
  };
  if (tls === undefined) return connectSocket({ host, port, onread });
  // Proxies in front of several servers choose by this name. An IP address is not allowed in it.
  const servername = isIP(host) === 0 ? host : "";
  // Its types lack `onread`.
  const options = { host, port, secureContext: tls, servername, onread };
  return connectTls(options);
}

const HINT = "Check the address, and that the server is running.";

function faultOf(error: NodeJS.ErrnoException, isOfTls: boolean): Fault {
  const fault = isOfTls ? tlsFault(error) : undefined;
  if (fault !== undefined) return fault;
  const reason = error.message !== "" ? error.message : (error.code ?? error.name);
  return error.code === "ECONNREFUSED"
    ? { what: "refused the connection", detail: "connection-refused", hint: HINT }
    : { what: `cannot be reached: ${reason}`, hint: HINT };
}
