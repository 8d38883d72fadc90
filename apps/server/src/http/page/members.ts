/** How the members of the cluster are, as each reports it. */
import type { Asker } from "../../access/access.js";
import { isAllowed } from "../../access/rules.js";
import { PageError } from "../http-error.js";
import type { OtherWorker, SiteWorkers } from "../../site/roll-call.js";
import type { WorkerStatus } from "../../site/status.js";
import type { Neighbour, Neighbours } from "./neighbours.js";
import type { Playground } from "./playground.js";

export interface MembersParts {
  readonly name: string;
  readonly cluster: string;
  readonly status: () => WorkerStatus;
  /** Asks the workers of this server's site; `undefined` if it has none. */
  readonly workers: () => Promise<SiteWorkers> | undefined;
  /** Whether this server keeps its events. */
  readonly isTracing: boolean;
  readonly neighbours: Neighbours;
  readonly playground: Playground | undefined;
}

/** What a member says of itself, or why it cannot be asked. */
export type MemberDocument = {
  readonly name: string;
  readonly isSelf: boolean;
  /** Where its own page is; none for this one. */
  readonly page: string | undefined;
} & (
  | { readonly status: WorkerStatus; readonly isTracing: boolean }
  | {
      readonly status: undefined;
      readonly why: string;
      /** Whether this server is connected to it: then only its page is missing. */
      readonly isConnected: boolean;
      /** Whether the user may not see its status. */
      readonly isHidden: boolean;
    }
);

const STATUS_MS = 900;

export class Members {
  readonly #parts: MembersParts;

  constructor(parts: MembersParts) {
    this.#parts = parts;
  }

  /** What this server says of itself. */
  self(): unknown {
    const { name, status, isTracing } = this.#parts;
    return { name, status: status(), isTracing };
  }

  /** The state of all members. A user who may not see it gets their names and pages only. */
  async cluster(asker: Asker): Promise<unknown> {
    const { name, cluster, neighbours, playground } = this.#parts;
    const isHidden = !isAllowed(asker.user, "monitor");
    const mayPlay = isAllowed(asker.user, "administer");
    const state = mayPlay ? playground?.state() : undefined;
    const workers = await this.#parts.workers();
    const others =
      workers === undefined
        ? await Promise.all(
            neighbours.all.map(async (neighbour) =>
              isHidden ? hidden(pageOf(neighbour)) : this.#member(neighbour, asker),
            ),
          )
        : workers.others.map((worker) => (isHidden ? hidden(placeOf(worker)) : memberOf(worker)));
    const own = { name, isSelf: true, page: undefined };
    const self: MemberDocument = isHidden
      ? hidden(own)
      : { ...own, status: this.#parts.status(), isTracing: this.#parts.isTracing };
    return {
      self: name,
      cluster,
      site: workers && { isNatsUp: workers.isNatsUp },
      atMs: Date.now(),
      members: [self, ...others].sort(byName),
      playground: (await state) ?? null,
    };
  }

  async #member(neighbour: Neighbour, { caller }: Asker): Promise<MemberDocument> {
    const told = pageOf(neighbour);
    try {
      const asking = { timeoutMs: STATUS_MS, token: caller.token };
      const self = await this.#parts.neighbours.ask(neighbour, "/api/self", asking);
      // A member of an older version does not say.
      const { status, isTracing = true } = self as { status: WorkerStatus; isTracing?: boolean };
      return { ...told, status, isTracing };
    } catch (error) {
      if (!(error instanceof PageError)) throw error;
      const { name } = neighbour;
      const isConnected =
        error.details["isRefused"] === true &&
        this.#parts.status().peers.some((peer) => peer.name === name && peer.up);
      const why = isConnected ? `${name} is running without a page` : error.message;
      return { ...told, status: undefined, why, isConnected, isHidden: false };
    }
  }
}

function pageOf({ name, origin }: Neighbour) {
  return { name, isSelf: false, page: `${origin}/` };
}

function placeOf({ name, page }: OtherWorker) {
  return { name, isSelf: false, page };
}

function memberOf(worker: OtherWorker): MemberDocument {
  const { name, status, isTracing } = worker;
  if (status !== undefined) return { ...placeOf(worker), status, isTracing };
  const why = `${name} does not answer`;
  return { ...placeOf(worker), status, why, isConnected: false, isHidden: false };
}

function hidden(told: Pick<MemberDocument, "name" | "isSelf" | "page">): MemberDocument {
  const why = `${told.name} shows its status only to users who may monitor`;
  return { ...told, status: undefined, why, isConnected: false, isHidden: true };
}

function byName(a: MemberDocument, b: MemberDocument): number {
  return a.name.localeCompare(b.name, "en", { numeric: true });
}
