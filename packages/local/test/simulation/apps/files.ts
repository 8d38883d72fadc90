/** Users save and delete files. At the end, another user can get each file that was not deleted. */
import type { FileRef } from "../../../src/files.js";
import { fail } from "../history.js";
import type { Stage } from "./stage.js";
import type { User } from "./user.js";

const FILES = "a+files/";

interface Saved {
  readonly file: FileRef;
  readonly content: string;
  readonly user: User;
}

export class Uploaders {
  readonly #saved: Saved[] = [];

  constructor(readonly stage: Stage) {}

  async save(user: User): Promise<void> {
    const { stage } = this;
    const content = stage.newMark("file").padEnd(stage.random.pick([10, 2_500]), ".");
    stage.tell(user, "saves a file", [content]);
    const file = await stage.finish("save", user.files.save(FILES, new Blob([content])));
    this.#saved.push({ file, content, user });
  }

  async delete(user: User): Promise<void> {
    const at = this.#saved.findIndex((each) => each.user === user);
    if (at < 0) return;
    const [{ file, content }] = this.#saved.splice(at, 1) as [Saved];
    this.stage.tell(user, "deletes a file", [content]);
    await this.stage.finish("delete", user.files.delete(file));
  }

  /** Sends the failed uploads again, and waits for all. */
  async drain(user: User): Promise<void> {
    const { stage } = this;
    await stage.finish("files.synced", user.files.synced());
    for (const { file, isFailed } of user.files.pending) if (isFailed) await user.files.retry(file);
    await stage.finish("files.synced", user.files.synced());
  }

  async check(): Promise<void> {
    const { stage } = this;
    for (const { file, content, user } of this.#saved) {
      if (stage.ledger.isRestored && user.resends === "never") continue;
      const reader = stage.users.find((other) => other !== user) as User;
      const state = await stage.finish("get", reader.files.get(file));
      const found = state.type === "ready" ? await state.blob.text() : state.type;
      if (found !== content)
        fail("lost file", `${user.name}'s ${content.slice(0, 10)} is ${found.slice(0, 10)}`);
    }
  }
}
