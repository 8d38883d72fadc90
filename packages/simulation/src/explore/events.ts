/** What can happen next in a state of a small world, and the state after it. */
import type { ClientReply } from "@vclock/protocol";
import { describeMessage } from "../cluster/describe.js";
import { Violation } from "../violation.js";
import type { SmallClients } from "./clients.js";
import { Draft, type Ground } from "./draft.js";
import type { Cells } from "./layout.js";
import { nameOfServer } from "./machine.js";
import type { FaultBudget, SmallRequest } from "./small-world.js";

export interface SmallEvent {
  readonly text: () => string;
  /** The servers that it involves, a bit each. */
  readonly servers: number;
  readonly apply: (draft: Draft) => void;
  /** The fault that it spends. */
  readonly fault?: keyof FaultBudget;
}

export class Events {
  readonly #ground: Ground;
  readonly #clients: SmallClients;

  constructor(ground: Ground, clients: SmallClients) {
    this.#ground = ground;
    this.#clients = clients;
  }

  /** Everything that happens without a fault. The state is at rest if there is nothing. */
  usual(cells: Cells): SmallEvent[] {
    const { layout, places } = this.#ground;
    const events = this.#deliverable(cells).map((flight) =>
      this.#ofFlight(flight, "delivered", (draft) => {
        draft.remove(flight);
        draft.deliver(flight);
      }),
    );
    for (let server = 0; server < layout.servers; server++) {
      const place = places.get(cells[server] as number);
      if (!place.isUp) events.push(at(server, "starts", (draft) => draft.start(server)));
      else if (place.batch !== undefined)
        events.push(at(server, "has its batch on disk", (draft) => draft.commit(server)));
      for (let other = 0; other < server; other++) {
        if (!place.isUp || layout.isLinked(cells, server, other)) continue;
        if (places.get(cells[other] as number).isUp)
          events.push(between(other, server, "connect", (draft) => draft.connect(other, server)));
      }
    }
    events.push(...this.#requests(cells));
    return events.filter((event) => this.#isRepresentative(cells, event));
  }

  /** The possible faults, and time that can pass. */
  faults(cells: Cells): SmallEvent[] {
    const { layout, places } = this.#ground;
    const events: SmallEvent[] = [];
    const add = (fault: keyof FaultBudget, event: SmallEvent): void => {
      if (layout.left(cells, fault) > 0) events.push({ ...event, fault });
    };
    const isLossy = layout.left(cells, "losses") > 0 || layout.left(cells, "doublings") > 0;
    for (const flight of isLossy ? this.#deliverable(cells) : []) {
      const isLost = (draft: Draft): void => draft.remove(flight);
      add("losses", this.#ofFlight(flight, "lost", isLost));
      const arrives = (draft: Draft): void => draft.deliver(flight);
      add("doublings", this.#ofFlight(flight, "delivered, and will arrive again", arrives));
    }
    for (let server = 0; server < layout.servers; server++) {
      const place = places.get(cells[server] as number);
      if (!place.isUp) continue;
      const hasBatch = place.batch !== undefined;
      if (Number.isFinite(place.wakeAtMs))
        add(
          "ticks",
          at(server, "waits for its timer", (draft) => draft.wake(server)),
        );
      if (hasBatch)
        add(
          "refusals",
          at(server, "finds its disk full", (draft) => draft.refuse(server)),
        );
      const crash = (text: string, isBatchKept: boolean, isDiskKept: boolean): SmallEvent =>
        at(server, `crashes${text}`, (draft) => draft.crash(server, isBatchKept, isDiskKept));
      add("crashes", crash("", false, true));
      if (hasBatch) add("crashes", crash(", its batch just on disk", true, true));
      add("diskLosses", crash(", and its disk is gone", false, false));
      for (let other = 0; other < server; other++)
        if (layout.isLinked(cells, server, other))
          add(
            "cuts",
            between(other, server, "lose their connection", (draft) =>
              draft.disconnect(other, server),
            ),
          );
    }
    return events.filter((event) => this.#isRepresentative(cells, event));
  }

  /** The state after an event. @throws Violation */
  apply(cells: Cells, { apply, fault, servers }: SmallEvent): Draft {
    const { layout, world } = this.#ground;
    const draft = new Draft(this.#ground, cells);
    if (world.symmetry) {
      // A crash counts as an event of all servers, because the others notice it. Marking too many
      // servers only weakens the symmetry reduction.
      const isCrash = fault === "crashes" || fault === "diskLosses";
      (draft.cells[layout.touched] as number) |= isCrash ? (1 << layout.servers) - 1 : servers;
    }
    if (fault !== undefined) layout.spend(draft.cells, fault);
    apply(draft);
    this.takeReplies(draft);
    return draft;
  }

  /** Hands the replies to the clients. @throws Violation */
  takeReplies({ cells, replies }: Draft): void {
    const { layout } = this.#ground;
    for (const { client, reply } of replies) {
      if (cells[layout.answers + client] !== 0)
        throw new Violation("P-8", `request ${client} is answered twice`);
      cells[layout.answers + client] = this.#keep(cells, client, reply);
    }
  }

  #keep(cells: Cells, client: number, reply: ClientReply): number {
    const choice = cells[this.#ground.layout.choices + client] as number;
    return this.#clients.keep(client, this.#clients.asked(client, choice).consistency, reply);
  }

  #ofFlight(flight: number, text: string, apply: (draft: Draft) => void): SmallEvent {
    const { from, to, message } = this.#ground.flights.get(flight);
    const way = `${nameOfServer(from)} → ${nameOfServer(to)}`;
    return {
      text: () => `${text}: ${way}: ${describeMessage(message)}`,
      servers: (1 << from) | (1 << to),
      apply,
    };
  }

  #requests(cells: Cells): SmallEvent[] {
    const { layout, places } = this.#ground;
    const events: SmallEvent[] = [];
    const index = cells[layout.made] as number;
    if (index >= layout.requests) return events;
    const answer = (of: number) => this.#clients.answer(cells[layout.answers + of] as number);
    for (const asked of this.#clients.alternatives(index)) {
      if (this.#clients.request(index, asked, answer) === undefined) continue;
      for (let server = 0; server < layout.servers; server++) {
        if (asked.server !== undefined && asked.server !== server) continue;
        if (!places.get(cells[server] as number).isUp) continue;
        events.push({
          text: () => `request ${index} to ${nameOfServer(server)}: ${describeAsked(asked)}`,
          servers: 1 << server,
          apply: (draft) => this.#ask(draft, server, index, asked),
        });
      }
    }
    return events;
  }

  #ask(draft: Draft, server: number, index: number, asked: SmallRequest): void {
    const { layout } = this.#ground;
    const { cells } = draft;
    const answers = (of: number): number => cells[layout.answers + of] as number;
    const request = this.#clients.request(index, asked, (of) => this.#clients.answer(answers(of)));
    if (request === undefined) return;
    cells[layout.made] = index + 1;
    if (asked.operation === "read" && (asked.consistency ?? "one") !== "one") {
      for (let earlier = 0; earlier < index; earlier++) {
        if (this.#clients.answer(answers(earlier)).isConfirmed)
          (cells[layout.owed + index] as number) |= 1 << earlier;
      }
    }
    const choice = this.#clients.alternatives(index).indexOf(asked);
    cells[layout.choices + index] = choice + 1;
    const refersTo = [asked.context, asked.session]
      .filter((of) => typeof of === "number")
      .map(answers);
    draft.take(server, `request ${index} ${choice} ${refersTo.join()}`, () => [
      { type: "request", client: index, request },
    ]);
  }

  /** The messages that can arrive next, without duplicates. */
  #deliverable(cells: Cells): number[] {
    const { layout, flights, world } = this.#ground;
    const found: number[] = [];
    let last = -1;
    for (let at = layout.flights; at < cells.length; at++) {
      const flight = cells[at] as number;
      const what = world.delivery === "any-order" ? flight : flights.get(flight).way;
      if (what !== last) found.push(flight);
      last = what;
    }
    return found;
  }

  /** Servers without events are interchangeable, so the first ones get events first. */
  #isRepresentative(cells: Cells, event: SmallEvent): boolean {
    const { layout, world } = this.#ground;
    if (!world.symmetry) return true;
    const touched = cells[layout.touched] as number;
    const all = (1 << layout.servers) - 1;
    if (touched === all) return true;
    const now = event.servers | touched;
    // True if the servers with events are exactly the first few: the mask is 0…01…1.
    return (now & (now + 1)) === 0;
  }
}

function at(server: number, text: string, apply: (draft: Draft) => void): SmallEvent {
  return { text: () => `${nameOfServer(server)} ${text}`, servers: 1 << server, apply };
}

function between(a: number, b: number, text: string, apply: (draft: Draft) => void): SmallEvent {
  const names = `${nameOfServer(a)} and ${nameOfServer(b)}`;
  return { text: () => `${names} ${text}`, servers: (1 << a) | (1 << b), apply };
}

function describeAsked(asked: SmallRequest): string {
  const { operation, key, consistency = "one", context = "server", session } = asked;
  const seen = context === "none" ? "nothing" : `the answer to request ${context}`;
  return [
    `${operation} ${key} at ${consistency}`,
    ...(operation === "read" || context === "server" ? [] : [`having seen ${seen}`]),
    ...(session === undefined ? [] : [`in the session of request ${session}`]),
  ].join(", ");
}
