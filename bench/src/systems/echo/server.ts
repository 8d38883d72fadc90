/**
 * The bare echo, as a process: decodes each message, encodes it again and sends it back.
 */
import { createServer } from "node:net";
import { listen } from "../sockets.js";
import { FrameReader, send } from "./frames.js";

listen(
  createServer({ noDelay: true }, (socket) => {
    const reader = new FrameReader();
    socket.on("data", (chunk) => reader.read(chunk, (message) => send(socket, message)));
    socket.on("error", () => socket.destroy());
  }),
);
