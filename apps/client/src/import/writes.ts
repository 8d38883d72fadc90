import type { Applied } from "../cli/errors.js";
import { isSdkError } from "../cli/failure.js";

/** The writes of a command that makes many: whether a failure of the command leaves something changed. */
export class Writes {
  /** Those that are not known to have changed nothing. */
  #perhaps = 0;

  get applied(): Applied {
    return this.#perhaps === 0 ? "no" : "unknown";
  }

  async run<T>(write: Promise<T>): Promise<T> {
    this.#perhaps += 1;
    try {
      return await write;
    } catch (error) {
      if (isSdkError(error) && error.applied === "no") this.#perhaps -= 1;
      throw error;
    }
  }
}
