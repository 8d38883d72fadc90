/**
 * Users type and erase words in one document. At the end, each word that was not erased is there.
 */
import { UPDATES_MIN } from "../../../src/text/compactor.js";
import { fail } from "../history.js";
import { sync } from "./faults.js";
import { type Mark, marksIn } from "./marks.js";
import type { Stage } from "./stage.js";
import { DOCUMENT, type User } from "./user.js";

/** An update of this size gets a key of its own, so a few dozen make a snapshot due. */
const PARAGRAPH_BYTES = 1_100;

export class Typists {
  /** The words that no user has erased, with their authors. */
  readonly #words = new Map<Mark, User>();

  constructor(readonly stage: Stage) {}

  async type(user: User, paragraphShare: number = 0.15): Promise<void> {
    const { stage } = this;
    const { random } = stage;
    const { text, provider } = await stage.finish("loaded", user.document());
    const mark = stage.newMark("word");
    const word = `${random.chance(paragraphShare) ? mark.padEnd(PARAGRAPH_BYTES, ".") : mark} `;
    const starts = [...text.toJSON().matchAll(/word#|$/g)].map(({ index }) => index);
    stage.tell(user, "types", mark);
    text.insert(random.pick(starts), word);
    await stage.finish("flush", provider.flush());
    this.#words.set(mark, user);
  }

  /** Types with pauses, so that each word is sent by itself. */
  async typeMany(user: User): Promise<void> {
    for (let count = 0; count < 20; count++) {
      await this.type(user);
      await this.stage.world.run(150);
    }
  }

  /** Types so many paragraphs that a snapshot is due. */
  async typeChapter(user: User): Promise<void> {
    for (let count = 0; count < 2 * UPDATES_MIN; count++) await this.type(user, 1);
    await sync(this.stage, user);
  }

  async erase(user: User): Promise<void> {
    const { stage } = this;
    const { text, provider } = await stage.finish("loaded", user.document());
    const words = [...text.toJSON().matchAll(/(word#\d+;)\.* /g)];
    if (words.length === 0) return;
    const { 0: word, 1: mark = "", index } = stage.random.pick(words);
    stage.tell(user, "erases", mark);
    text.delete(index, word.length);
    this.#words.delete(mark);
    await stage.finish("flush", provider.flush());
  }

  /** Sends the rejected edits again. */
  async retry(user: User): Promise<void> {
    if (!(await user.local.rejected()).some(({ key }) => key.startsWith(DOCUMENT))) return;
    const { provider } = await this.stage.finish("loaded", user.document());
    this.stage.tell(user, "retries the text");
    await this.stage.finish("retry", provider.retry());
  }

  /** An open document keeps text that the copy has lost. @returns the text of each user */
  async reopen(): Promise<string[]> {
    const { stage } = this;
    const texts: string[] = [];
    for (const user of stage.users) {
      await stage.finish("close", user.closeDocument());
      texts.push((await stage.finish("loaded", user.document())).text.toJSON());
    }
    return texts;
  }

  async check(): Promise<void> {
    const { stage } = this;
    const texts = new Set(await this.reopen());
    const told = new Set<User>();
    const fillers: [User, string][] = [];
    for (const user of stage.users) {
      const lost = await user.local.lost();
      if (user.resends === "never" && lost.some(({ key }) => key.startsWith(DOCUMENT)))
        told.add(user);
      // A filler of a gap has its sender's name, so only that user's resend repeats it.
      for (const { value } of lost.filter(({ isOwn }) => !isOwn))
        if (value instanceof Uint8Array)
          fillers.push([user, Buffer.from(value).toString("latin1")]);
    }
    if (texts.size > 1)
      fail(
        "convergence",
        `the texts are ${[...texts].map((each) => marksIn(each).join("")).join(" and ")}`,
      );
    const there = marksIn([...texts]);
    for (const [mark, user] of this.#words)
      if (
        !there.includes(mark) &&
        !told.has(user) &&
        !fillers.some(([of, bytes]) => of === user && bytes.includes(mark))
      )
        fail("lost text", `${user.name}'s ${mark} is not in ${there.join("")}`);
  }
}
