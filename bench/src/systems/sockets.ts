/** Sockets of the servers and clients that the benchmarks bring themselves. */
import type { AddressInfo, Server, Socket } from "node:net";

/** Listens on a free port of this machine, and says so as vclock servers do. */
export function listen(server: Server): void {
  server.listen(0, "127.0.0.1", () => {
    const { port } = server.address() as AddressInfo;
    // The process that started this one is gone.
    process.once("disconnect", () => process.exit());
    process.stdout.write(`${JSON.stringify({ event: "listening", port })}\n`);
  });
}

/** Call it before writing: all that one turn of the event loop sends then leaves in one write. */
export function coalesceWrites(socket: Socket): void {
  if (socket.writableCorked > 0) return;
  socket.cork();
  process.nextTick(() => socket.uncork());
}
