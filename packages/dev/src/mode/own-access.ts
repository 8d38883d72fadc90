/**
 * The rules and the quota that one app gives to a server. If Ann's web app has rules and her admin
 * app a quota, each changes only what it has set.
 */
import { unwatchFile, watchFile } from "node:fs";
import { type AccessOptions, STORAGE_BYTES, warningsOf } from "../server/access.js";

const RULES_POLL_MS = 250;

export class OwnAccess {
  readonly #update: (changed: AccessOptions) => void;
  readonly #warn: (message: string) => void;
  #access: AccessOptions = {};

  /** @param update gives the server these options, and leaves the others as they are */
  constructor(update: (changed: AccessOptions) => void, warn: (message: string) => void) {
    this.#update = update;
    this.#warn = warn;
  }

  /** An option that the app no longer has returns to its default. @throws DevError if invalid */
  set(access: AccessOptions): void {
    const before = this.#access;
    const rules = access.rules ?? (before.rules === undefined ? undefined : {});
    const storageBytes =
      access.storageBytes ?? (before.storageBytes === undefined ? undefined : STORAGE_BYTES);
    if (rules === undefined && storageBytes === undefined) return;
    this.#update({ rules, storageBytes });
    this.watch(access);
  }

  /** For options that the server has: warns of doubtful rules, and follows their file. */
  watch(access: AccessOptions): void {
    this.unwatch();
    this.#access = access;
    for (const warning of warningsOf(access)) this.#warn(warning);
    if (typeof access.rules === "string")
      watchFile(access.rules, { interval: RULES_POLL_MS, persistent: false }, this.#reload);
  }

  unwatch(): void {
    const { rules } = this.#access;
    if (typeof rules === "string") unwatchFile(rules, this.#reload);
  }

  readonly #reload = (): void => {
    try {
      this.#update({ rules: this.#access.rules });
      for (const warning of warningsOf(this.#access)) this.#warn(warning);
    } catch (error) {
      this.#warn(`The earlier rules stay: ${(error as Error).message}`);
    }
  };
}
