/** One address for several servers. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { onTestFinished } from "vitest";

/** Passes each new connection to the next port. */
export class Balancer {
  url = "";
  /** While it is set, the next reply breaks its connection instead of arriving. */
  losesReply = false;
  #accepted = 0;

  static async start(ports: readonly number[]): Promise<Balancer> {
    const balancer = new Balancer();
    const server = createServer((outer) => balancer.#pass(outer, ports)).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    balancer.url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}`;
    return balancer;
  }

  #pass(outer: Socket, ports: readonly number[]): void {
    const inner = connect(ports[this.#accepted++ % ports.length] ?? 0, "127.0.0.1");
    outer.on("error", () => {}).on("close", () => inner.destroy());
    inner.on("error", () => {}).on("close", () => outer.end());
    outer.pipe(inner);
    inner.on("data", (chunk) => {
      // Only a binary message can be a reply.
      if (!this.losesReply || chunk[0] !== 0x82) return void outer.write(chunk);
      this.losesReply = false;
      outer.destroy();
    });
  }
}
