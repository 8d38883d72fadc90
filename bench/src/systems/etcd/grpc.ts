/**
 * Unary gRPC calls over node:http2. The usual library, `@grpc/grpc-js`, takes up to twice as much CPU for a call, so the client
 * would be what is measured.
 *
 * @see gRPC over HTTP2, "Requests" and "Responses"
 */
import { once } from "node:events";
import { connect, constants, type ClientHttp2Session, type IncomingHttpHeaders } from "node:http2";
import type { Type } from "protobufjs";

/** A flag for compression, and the length as a big-endian u32. */
const PREFIX_BYTES = 5;

/** One method of a service, which answers with an `Answer`. */
export interface Method<Answer> {
  /** `/package.Service/Method` */
  readonly path: string;
  readonly request: Type;
  readonly response: Type;
  /** Only for the compiler. */
  readonly answer?: Answer;
}

export class GrpcConnection {
  readonly #session: ClientHttp2Session;

  private constructor(session: ClientHttp2Session) {
    this.#session = session;
    // Each call that it affects fails.
    session.on("error", () => undefined);
  }

  static async open(authority: string): Promise<GrpcConnection> {
    const session = connect(`http://${authority}`);
    await once(session, "connect");
    return new GrpcConnection(session);
  }

  /** @throws an error with the status of a call that failed */
  call<Answer>(method: Method<Answer>, message: object): Promise<Answer> {
    return new Promise((resolve, reject) => {
      const stream = this.#session.request({
        [constants.HTTP2_HEADER_METHOD]: "POST",
        [constants.HTTP2_HEADER_PATH]: method.path,
        "content-type": "application/grpc",
        te: "trailers",
      });
      const chunks: Buffer[] = [];
      let status = "missing";
      const note = (headers: IncomingHttpHeaders): void => {
        const { "grpc-status": code, "grpc-message": text = "" } = headers;
        if (code !== undefined) status = `${String(code)} ${String(text)}`.trim();
      };
      // A call that fails at once has its status among the headers.
      stream.on("response", note);
      stream.on("trailers", note);
      stream.on("data", (chunk: Buffer) => chunks.push(chunk));
      stream.on("error", reject);
      stream.on("end", () => {
        const body = chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks);
        if (status === "0") resolve(method.response.decode(body.subarray(PREFIX_BYTES)) as Answer);
        else reject(new Error(`gRPC status ${status}`));
      });
      // The only event when the session was destroyed.
      stream.on("close", () => reject(new Error("the connection is closed")));
      stream.end(frame(method.request.encode(message).finish()));
    });
  }

  async close(): Promise<void> {
    this.#session.destroy();
  }
}

function frame(message: Uint8Array): Buffer {
  const bytes = Buffer.allocUnsafe(PREFIX_BYTES + message.length);
  bytes[0] = 0;
  bytes.writeUInt32BE(message.length, 1);
  bytes.set(message, PREFIX_BYTES);
  return bytes;
}
