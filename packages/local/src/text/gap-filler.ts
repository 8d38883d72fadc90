/**
 * Stores the updates that others build on, and that the copy lacks. It takes them from the lost
 * versions, the rejected changes, or the open document.
 *
 * @see SPEC.md T-4
 */
import * as Y from "yjs";
import type { Local } from "../api.js";
import { failureOf, foundationOf, type Transaction } from "../foundation/index.js";
import { type Clocks, fillersOf, gapsIn, heldBackOf, type Outlined } from "./gaps.js";
import { lostOf, rejectedOf, updatesIn, storeAgain, storeMissing } from "./set-aside.js";
import { isWrittenBy, readUpdates, type StoredUpdate, transactAside } from "./updates.js";

interface Sources {
  /** Only after the user's own action, or it would bring back a document that is being deleted. */
  readonly usesDoc: boolean;
  /** Whether to send rejected changes again even before the servers have accepted a later one. */
  readonly isLastChance?: boolean;
}

export class GapFiller {
  /** The stored updates that Yjs cannot apply in full. */
  heldBack: readonly StoredUpdate[] = [];
  readonly #local: Local;
  readonly #prefix: string;
  readonly #doc: Y.Doc;
  /** Each source gets one attempt at a gap, because the servers may refuse it every time. */
  readonly #tried = new Set<string>();
  /** Describes the gaps at the last change, so that most keystrokes start no attempt. */
  #seen = "";

  constructor(local: Local, prefix: string, doc: Y.Doc) {
    this.#local = local;
    this.#prefix = prefix;
    this.#doc = doc;
  }

  /** @param edits the updates that this device has just stored */
  changed(updates: readonly StoredUpdate[], edits: readonly StoredUpdate[]): void {
    const gaps = gapsIn(updates);
    const before = this.#seen;
    this.heldBack = heldBackOf(updates, gaps);
    this.#seen = `${nameOfGaps(gaps)} ${this.heldBack.some((each) => each.isConfirmed)}`;
    const usesDoc = edits.some((edit) => this.heldBack.includes(edit));
    if (gaps.size > 0 && (usesDoc || this.#seen !== before)) void this.attempt({ usesDoc });
  }

  /** Tries all sources anew: the servers may have lost the fillers, or may now accept them. */
  startOver(): void {
    this.#tried.clear();
    if (this.heldBack.length > 0) void this.attempt({ usesDoc: false });
  }

  /** Never rejects. If it fails, the gap stays until the document is opened again. */
  async attempt(sources: Sources): Promise<void> {
    const body = (transaction: Transaction): Promise<void> => this.#fill(transaction, sources);
    await transactAside(foundationOf(this.#local), this.#prefix, body).catch(failureOf);
  }

  async #fill(transaction: Transaction, { usesDoc, isLastChance }: Sources): Promise<void> {
    const local = this.#local;
    const prefix = this.#prefix;
    const foundation = foundationOf(local);
    const { all: stored } = await readUpdates(transaction, prefix);
    const gaps = gapsIn(stored);
    if (gaps.size === 0) return;
    const lost = updatesIn(local, prefix, await lostOf(local, prefix));
    const isWriter =
      stored.some((update) => !update.isConfirmed || isWrittenBy(update, foundation.user)) ||
      lost.some(({ items }) => items.some(({ isOwn }) => isOwn));
    if (!isWriter) return;

    const rejected = updatesIn(local, prefix, await rejectedOf(local, prefix));
    const fillers = fillersOf<Outlined>(stored, [...lost, ...rejected]);
    const ofLost = lost.filter((each) => fillers.has(each)).flatMap(({ items }) => items);
    // If the servers have accepted an edit, they may no longer refuse this user.
    const isAccepted = heldBackOf(stored, gaps).some((each) => each.isConfirmed);
    if (ofLost.length > 0 && this.#isFirstAttempt(isAccepted ? "lost again" : "lost", gaps))
      await foundation.resend(ofLost.map(({ id }) => id));

    const ofRejected = rejected.filter((each) => fillers.has(each)).flatMap(({ items }) => items);
    const mayRetry = isLastChance || isAccepted;
    if (ofRejected.length > 0 && mayRetry && this.#isFirstAttempt("rejected", gaps)) {
      await storeAgain(transaction, prefix, ofRejected);
      await Promise.all(ofRejected.map(({ id }) => local.discard(id)));
    }

    const left = gapsIn([...stored, ...fillers]);
    const isInDoc = [...left].some(([client, at]) => Y.getState(this.#doc.store, client) > at);
    if (usesDoc && isInDoc && this.#isFirstAttempt("document", left))
      await storeMissing(local, transaction, prefix, this.#doc);
  }

  #isFirstAttempt(source: string, gaps: Clocks): boolean {
    const name = `${source} ${nameOfGaps(gaps)}`;
    const isFirst = !this.#tried.has(name);
    this.#tried.add(name);
    return isFirst;
  }
}

function nameOfGaps(gaps: Clocks): string {
  return [...gaps].sort(([a], [b]) => a - b).join(" ");
}
