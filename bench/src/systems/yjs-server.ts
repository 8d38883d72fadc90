/**
 * A program that runs the server of y-websocket with compression, on the port in `PORT`. The
 * published program has no such setting.
 */
import { createServer } from "node:http";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { setupWSConnection } from "@y/websocket-server/utils";
import { WebSocketServer } from "ws";

const server = createServer((_, response) => response.end("ok"));
new WebSocketServer({ server, perMessageDeflate: true }).on("connection", (socket, request) =>
  setupWSConnection(socket, request),
);
server.listen(Number(process.env["PORT"]), LOOPBACK);
