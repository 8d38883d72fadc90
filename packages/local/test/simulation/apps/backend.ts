/**
 * A backend, which uses the collection through a client of the SDK. The client's connections are
 * left out, because they need real timers: each request goes straight to the edge of a server.
 */
import {
  type ClientReply,
  decodeClientReply,
  encodeClientRequest,
  FRAME_HEADER_BYTES,
} from "@vclock/protocol";
import { errorOfReply, RoutedAccess, settingsOf } from "@vclock/sdk/internal";
import { collection } from "../../../src/records.js";
import { type Accepted, type Edge, tokenOf } from "../edge.js";
import type { World } from "../world.js";
import { Actor } from "./actor.js";
import { type App, type Card, CARDS, type Cards } from "./cards.js";
import type { Editor } from "./editors.js";
import { type Mark, marksIn } from "./marks.js";

export const BACKEND = "backend";

type Plan = Parameters<RoutedAccess["route"]["call"]>[0];

/** No connection to this address is ever made. */
const settings = await settingsOf({ servers: "simulated.invalid:1" });

/** What the backend uses of the stage that has made it. */
interface Stage {
  readonly world: World;
  readonly edge: Edge;
  tell(subject: Actor, verb: string): void;
  finish<T>(what: string, call: Promise<T>): Promise<T>;
  interrupt(actions: () => Promise<unknown>): Promise<void>;
}

interface Race {
  /** How many requests pass before the one that is held back. */
  passing: number;
  readonly meanwhile: () => Promise<unknown>;
}

export class Backend extends Actor {
  readonly isBackend = true;
  editor: Editor | undefined;
  readonly program: object = this;
  readonly cards: Cards;
  readonly #stage: Stage;
  readonly #inFlight = new Set<Promise<unknown>>();
  #race: Race | undefined;
  /** What each request for a page has returned, since the last call of `watchRead`. */
  #pages: unknown[] = [];

  constructor(stage: Stage, app: App) {
    super(BACKEND, app);
    this.#stage = stage;
    const shared = { settings, pool: { user: BACKEND } } as RoutedAccess["shared"];
    const route = { call: (plan: Plan) => this.#call(plan) } as RoutedAccess["route"];
    const client = new RoutedAccess(shared, route, undefined);
    const page = client.page.bind(client);
    client.page = async (...args) => {
      const result = await page(...args);
      this.#pages.push(result.reads.map(({ versions }) => versions));
      return result;
    };
    this.cards = collection(client, CARDS, app.options) as Cards;
  }

  override watchRead(): () => Mark[] {
    this.#pages = [];
    return () => marksIn(this.#pages[0]);
  }

  rows(): never {
    throw new Error("A backend has no rows");
  }

  override list(id?: string): Promise<Card[]> {
    return this.#stage.finish("a read of the backend", super.list(id));
  }

  /**
   * Runs a job, and waits for the rescues that its reads have started.
   *
   * @param race holds one request of the job back while the users do something
   */
  async work(job: () => Promise<unknown>, race?: Race): Promise<void> {
    this.#race = race;
    await job();
    do await this.#stage.finish("the backend's requests", Promise.allSettled(this.#inFlight));
    while (this.#inFlight.size > 0);
    this.#race = undefined;
  }

  async #call(plan: Plan): Promise<ClientReply> {
    const request = this.#holdBack(plan).then(() => this.#send(plan));
    this.#inFlight.add(request);
    const reply = await request;
    this.#inFlight.delete(request);
    if (reply.type === "errorReply") throw errorOfReply(reply, plan.writes, plan.key);
    return reply;
  }

  async #holdBack({ writes }: Plan): Promise<void> {
    const race = this.#race;
    if (race === undefined || race.passing-- !== 0) return;
    this.#stage.tell(this, writes ? "is about to write" : "is about to read");
    await this.#stage.interrupt(race.meanwhile);
    this.#stage.tell(this, "continues");
  }

  #send(plan: Plan): Promise<ClientReply> {
    const { world, edge } = this.#stage;
    const { servers, random } = world;
    const delayMs = random.pick([1, 1, 30]);
    return new Promise((resolve) => {
      const answer = (frame: Uint8Array): void =>
        void world.after(delayMs, () => resolve(decodeClientReply(bodyOf(frame))));
      world.after(delayMs, () => {
        const server = edge.accept(
          random.pick(servers.names),
          tokenOf(BACKEND),
          answer,
        ) as Accepted;
        const request = plan.request(1, settings.timeoutMs, { hello: server.hello, isFull: true });
        // Only the users of the app have a quota.
        const { storageBytes } = servers;
        servers.storageBytes = undefined;
        server.receive(bodyOf(encodeClientRequest(request)));
        servers.storageBytes = storageBytes;
      });
    });
  }
}

function bodyOf(frame: Uint8Array): Uint8Array {
  return frame.subarray(FRAME_HEADER_BYTES);
}
