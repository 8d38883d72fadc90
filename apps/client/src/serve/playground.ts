/** `vc serve --playground`: lets users of the dashboard disconnect, pause and restart servers. */
import type { PlaygroundReply, PlaygroundRequest } from "@vclock/server";
import { TcpLink } from "@vclock/toolkit/tcp-link";

import { UsageError } from "../cli/errors.js";
import type { ServeFlags, ServerPlan } from "./plan.js";
import type { Supervisor } from "./supervise.js";

/** @throws UsageError when a playground is impossible with the other flags */
export function checkPlayground(flags: ServeFlags, plans: readonly ServerPlan[]): void {
  if (flags.only !== undefined) {
    throw new UsageError(
      "--playground and --only cannot be used together.",
      "The playground has to start all servers, because it controls the connections between them.",
    );
  }
  if (plans.every(({ admin }) => admin === null)) {
    throw new UsageError(
      "--playground needs HTTP ports.",
      "The playground is part of the dashboard: remove --http-ports none.",
    );
  }
}

/** The loopback address for each address that stands for all interfaces. */
const WILDCARDS: Readonly<Record<string, string>> = { "0.0.0.0": "127.0.0.1", "::": "::1" };

/** The connection between two servers. Each can dial the other. */
interface Connection {
  readonly ends: readonly [string, string];
  /** What the first one dials, and what the second one dials. */
  readonly links: readonly [TcpLink, TcpLink];
  isDisconnected: boolean;
}

export class Playground {
  /** The same servers, each of which reaches the others through links. */
  readonly plans: readonly ServerPlan[];
  readonly #connections: readonly Connection[];

  private constructor(plans: readonly ServerPlan[], connections: readonly Connection[]) {
    this.plans = plans;
    this.#connections = connections;
  }

  static async open(plans: readonly ServerPlan[]): Promise<Playground> {
    const pairs = plans.flatMap((from, i) => plans.slice(i + 1).map((to) => [from, to] as const));
    const connections = await Promise.all(
      pairs.map(async ([from, to]): Promise<Connection> => {
        const link = ({ listen: { host, port } }: ServerPlan): Promise<TcpLink> =>
          TcpLink.open({ host: WILDCARDS[host] ?? host, port });
        const links = await Promise.all([link(to), link(from)]);
        return { ends: [from.name, to.name], links, isDisconnected: false };
      }),
    );
    const linked = plans.map((plan): ServerPlan => {
      const members = plan.options.members.map((member) => {
        const found = between(connections, plan.name, member.name);
        const link = found?.links[found.ends[0] === plan.name ? 0 : 1];
        return link === undefined ? member : { ...member, host: "127.0.0.1", port: link.port };
      });
      return { ...plan, options: { ...plan.options, members, playground: true } };
    });
    return new Playground(linked, connections);
  }

  /** Does what a user of the dashboard asks for. */
  async answer(request: PlaygroundRequest, servers: Supervisor): Promise<PlaygroundReply> {
    const { type, id } = request;
    try {
      await this.#act(request, servers);
      const cuts = this.#connections
        .filter(({ isDisconnected }) => isDisconnected)
        .map(({ ends }) => ends);
      return { type, id, state: { cuts, servers: servers.states() } };
    } catch (error) {
      return { type, id, error: error instanceof Error ? error.message : String(error) };
    }
  }

  async close(): Promise<void> {
    const links = this.#connections.flatMap((connection) => connection.links);
    await Promise.all(links.map((link) => link.close()));
  }

  async #act({ action, servers: names }: PlaygroundRequest, servers: Supervisor): Promise<void> {
    const [a = "", b = ""] = names;
    if (action === "cut" || action === "heal") this.#setDisconnected(a, b, action === "cut");
    else if (action === "pause" || action === "resume") await servers.pause(a, action === "pause");
    else if (action === "restart") await servers.restart(a);
  }

  #setDisconnected(a: string, b: string, isDisconnected: boolean): void {
    const connection = between(this.#connections, a, b);
    if (connection === undefined) throw new Error(`there is no connection between ${a} and ${b}`);
    connection.isDisconnected = isDisconnected;
    for (const link of connection.links) link.set(isDisconnected ? "reset" : "pass");
  }
}

function between(connections: readonly Connection[], a: string, b: string): Connection | undefined {
  return connections.find(({ ends }) => ends.includes(a) && ends.includes(b) && a !== b);
}
