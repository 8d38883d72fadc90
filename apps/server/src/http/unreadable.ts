/** Answers what is not HTTP, or too slow or long, on behalf of `node:http`, whose own answers say nothing. */
import type { Duplex } from "node:stream";

const ANSWERS: Readonly<Record<string, readonly [status: string, message: string]>> = {
  HPE_INVALID_URL: ["400 Bad Request", "The path has characters that are not percent-encoded."],
  HPE_HEADER_OVERFLOW: ["431 Request Header Fields Too Large", "The headers are too long."],
  ERR_HTTP_REQUEST_TIMEOUT: ["408 Request Timeout", "The request took too long to arrive."],
};
const OTHER = ["400 Bad Request", "This is not an HTTP request."] as const;

/**
 * For the event `clientError` of a server.
 *
 * @param isAnswering whether the socket may be in the middle of another answer
 */
export function answerUnreadable(
  error: Error & { readonly code?: string },
  socket: Duplex,
  isAnswering: boolean,
): void {
  if (isAnswering || !socket.writable) {
    socket.destroy();
    return;
  }
  const [status, message] = ANSWERS[error.code ?? ""] ?? OTHER;
  const type = "Content-Type: text/plain; charset=utf-8";
  const answer = `HTTP/1.1 ${status}\r\n${type}\r\nConnection: close\r\n\r\n${message}\n`;
  socket.end(answer, () => socket.destroy());
}
