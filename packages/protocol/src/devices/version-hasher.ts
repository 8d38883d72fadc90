/**
 * The hash of a version in a digest: the fingerprint of `[key, node, counter, writtenAtMs, tag]`
 * and the bytes. To write and hash all of this JSON takes twice as long, because the versions of a
 * page mostly share the start of their keys, their node, and often their time.
 *
 * @see SPEC.md R-21
 */
import { hasPrefix, sharedLength } from "../base/key-prefix.js";
import type { Version } from "../messages/value.js";
import { Fingerprint } from "./fingerprint.js";

export type Stamped = Pick<Version, "dot" | "value"> & {
  readonly writtenAtMs?: number | undefined;
};

/** Printable ASCII without quotes and backslashes, which JSON writes as it is. */
const PLAIN = /^[ !#-[\]-~]*$/;

export class VersionHasher {
  /** A plain text that all keys so far start with, and the fingerprint up to its end. */
  #start: { readonly text: string; readonly fingerprint: Fingerprint } | undefined;
  #node = { id: "", json: '","",' };
  #time: { readonly atMs?: number | undefined; readonly json: string } = { json: ",null," };

  hash(key: string, { dot, value, writtenAtMs }: Stamped): number {
    if (this.#start === undefined || !hasPrefix(key, this.#start.text)) {
      const shared = key.slice(0, sharedLength(key, this.#start?.text ?? key));
      const text = PLAIN.test(shared) ? shared : "";
      this.#start = { text, fingerprint: new Fingerprint().addText(`["${text}`) };
    }
    if (dot.node !== this.#node.id)
      this.#node = { id: dot.node, json: `","${escaped(dot.node)}",` };
    if (writtenAtMs !== this.#time.atMs)
      this.#time = { atMs: writtenAtMs, json: `,${JSON.stringify(writtenAtMs ?? null)},` };
    return new Fingerprint(this.#start.fingerprint)
      .addText(escaped(key.slice(this.#start.text.length)))
      .addText(this.#node.json)
      .addText(String(dot.counter))
      .addText(this.#time.json)
      .addText(`${value.tag}]`, value.bytes).value;
  }
}

/** Escapes a string for JSON, without adding the quotes. */
function escaped(text: string): string {
  return PLAIN.test(text) ? text : JSON.stringify(text).slice(1, -1);
}
