/** What a user and the backend have in common: a collection, and the records that it shows. */
import { authorOfId } from "@vclock/protocol/internal";
import type { App, Card, Cards } from "./cards.js";
import type { Editor, Rows } from "./editors.js";
import type { Mark } from "./marks.js";

export abstract class Actor {
  /** When its last change of an existing record began. */
  calledAtMs = 0;
  hasMetQuota = false;
  /** Whether the last write-back that the servers refused had met the limit of siblings. */
  hasMetFullKey = false;
  /** The keys of all changes that the servers have refused, as the events have reported them. */
  readonly refusedKeys: string[] = [];

  constructor(
    readonly name: string,
    readonly app: App,
  ) {}

  /** A backend has no local copy, and so no drafts and no rows. */
  abstract readonly isBackend: boolean;
  /** The form that is open. */
  abstract editor: Editor | undefined;
  /** Identifies the tab or the process that acts now. */
  abstract get program(): object;
  abstract get cards(): Cards;
  abstract rows(): Promise<Rows>;

  get isReleased(): boolean {
    return this.app.version === "released";
  }

  /**
   * A call with an id replaces what it reads itself. At a server, that can be newer than the last
   * list.
   * @returns gives what the next read has returned, if the actor reads at a server
   */
  watchRead(): () => Mark[] {
    return () => [];
  }

  /** An app hides the controls for another author's record. */
  mayEdit({ id }: Pick<Card, "id">): boolean {
    return this.isBackend || (authorOfId(id) ?? this.name) === this.name;
  }

  /** The records as the app lists them, with those that fail the schema. */
  async list(id?: string): Promise<Card[]> {
    const { cards } = this;
    const listing = this.isReleased ? cards.list({ id }) : cards.list({ id, includeInvalid: true });
    const all: Card[] = [];
    for await (const card of listing) all.push(card);
    return all;
  }

  async listEditable(): Promise<Card[]> {
    return (await this.list()).filter((card) => this.mayEdit(card));
  }

  async read(id: string): Promise<Card | undefined> {
    return (await this.list(id))[0];
  }

  closeEditor(): void {
    this.editor?.close();
    this.editor = undefined;
  }
}
