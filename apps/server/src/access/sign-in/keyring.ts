/** Keeps the keys of all issuers in the access file up to date, and reports withdrawn ones. */
import { resolve } from "node:path";
import { allowManyListeners } from "../../config/listeners.js";
import { messageOf } from "../../errors/errors.js";
import type { Log } from "../../log/log.js";
import type { IssuerEntry } from "../access-list.js";
import { KeyFile } from "./key-file.js";
import type { KeySource, SigningKey } from "./key-set.js";
import { RemoteKeys } from "./remote-keys.js";
import { readSavedKeys, saveKeys } from "./saved-keys.js";
import type { IssuerState } from "../../telemetry/metrics/gauges.js";

const POLL_MS = 1_000;
/** Unchanged keys are saved again this often, to update the time of their last fetch. */
const SAVE_MS = 3_600_000;

export interface KeyringParts {
  /** The issuers in the current access file. */
  readonly issuers: () => ReadonlyMap<string, IssuerEntry>;
  /** The folder of the access file. */
  readonly folder: string;
  readonly dataDir: string | undefined;
  readonly log: Log;
}

export class Keyring {
  readonly #parts: KeyringParts;
  /** By address or path. */
  readonly #sources = new Map<string, KeySource>();
  /** The keys that may have let a client in. */
  readonly #used = new Map<KeySource, Map<string, SigningKey>>();
  readonly #listeners: (() => void)[] = [];
  readonly #stop = new AbortController();
  #saved = { texts: "", atMs: 0 };
  #timer: NodeJS.Timeout | undefined;

  constructor(parts: KeyringParts) {
    this.#parts = parts;
    allowManyListeners(this.#stop.signal);
  }

  /** Resolves when all keys are loaded, or after a short wait. */
  async start(): Promise<void> {
    this.#timer = setInterval(() => void this.#poll(), POLL_MS).unref();
    await this.#poll();
  }

  close(): void {
    clearInterval(this.#timer);
    this.#stop.abort();
  }

  onWithdrawn(listener: () => void): void {
    this.#listeners.push(listener);
  }

  states(): IssuerState[] {
    return [...this.#parts.issuers()].map(([issuer, entry]) => {
      const { isUp, ageMs } = this.sourceOf(entry);
      return { issuer, isUp, ageMs };
    });
  }

  sourceOf({ jwks, keyFile = "" }: IssuerEntry): KeySource {
    const place = jwks ?? resolve(this.#parts.folder, keyFile);
    let source = this.#sources.get(place);
    source ??= jwks === undefined ? new KeyFile(place) : this.#remote(jwks);
    this.#sources.set(place, source);
    return source;
  }

  /** Notes that a key has let a client in, so that its withdrawal is reported. */
  use(source: KeySource, key: SigningKey): void {
    const used = this.#used.get(source) ?? new Map<string, SigningKey>();
    this.#used.set(source, used.set(key.id, key));
  }

  #remote(url: string): KeySource {
    const { dataDir, log } = this.#parts;
    const saved = dataDir === undefined ? undefined : readSavedKeys(dataDir, url);
    const onLoaded = (): void => {
      this.#reportWithdrawn();
      this.#save();
    };
    return new RemoteKeys({ url, saved, onLoaded, stop: this.#stop.signal, log });
  }

  async #poll(): Promise<void> {
    const needed = new Set([...this.#parts.issuers().values()].map((each) => this.sourceOf(each)));
    for (const [place, source] of this.#sources)
      if (!needed.has(source)) this.#sources.delete(place);
    for (const source of this.#used.keys()) if (!needed.has(source)) this.#used.delete(source);
    const polls = [...needed].map((source) => source.poll());
    this.#reportWithdrawn();
    await Promise.all(polls);
  }

  #reportWithdrawn(): void {
    let withdrawn = 0;
    for (const [source, used] of this.#used) {
      for (const key of used.values()) {
        if (!source.keys?.has(key)) withdrawn += Number(used.delete(key.id));
      }
    }
    if (withdrawn === 0) return;
    const message = "a signing key was withdrawn; closing the connections that it authorised";
    this.#parts.log.info({ event: "key-withdrawn" }, message);
    for (const listener of this.#listeners) listener();
  }

  #save(): void {
    const { dataDir, log } = this.#parts;
    const remote = [...this.#sources].filter(([, source]) => source instanceof RemoteKeys);
    const texts = JSON.stringify(remote.map(([url, { keys }]) => [url, keys?.text]));
    const atMs = performance.now();
    const isCurrent = texts === this.#saved.texts && atMs - this.#saved.atMs < SAVE_MS;
    if (dataDir === undefined || isCurrent) return;
    try {
      if (saveKeys(dataDir, remote)) this.#saved = { texts, atMs };
    } catch (error) {
      const reason = messageOf(error);
      log.warn({ event: "keys-not-saved", reason }, `cannot save the keys of issuers: ${reason}`);
    }
  }
}
