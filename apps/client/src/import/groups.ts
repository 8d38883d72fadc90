/** Collects the lines of a file whose keys should change together. */
import { GROUP_KEYS_MAX } from "@vclock/protocol/internal";
import { groupOf } from "../keys/put-versions.js";
import { fileValueOf } from "../values/json-value.js";
import type { FileRecord } from "./formats/record.js";

/** Many groups are in memory at once, so a longer one is split. */
const CHARACTERS_MAX = 1 << 21;

export interface Group<R extends FileRecord> {
  /** The same for all lines with one key. */
  readonly name: string;
  /** With distinct keys. */
  readonly records: readonly R[];
}

/** Successive lines of one record, or of one space's membership. Any other line is a group. */
export async function* groupsOf<R extends FileRecord>(
  records: AsyncIterable<R>,
): AsyncGenerator<Group<R>, void> {
  let name = "";
  let open = new Map<string, R>();
  let characters = 0;
  for await (const record of records) {
    const own = groupOf(record.key);
    const isFull = open.size === GROUP_KEYS_MAX || characters > CHARACTERS_MAX;
    if (open.size > 0 && (own !== name || isFull || open.has(record.key))) {
      // A file has the head first, but the head of a large record must be written last (C-4).
      const head = own === name && record.key !== name ? open.get(name) : undefined;
      const others = [...open.values()].filter((each) => each !== head);
      if (others.length > 0) yield { name, records: others };
      open = new Map(head && [[name, head]]);
      characters = 0;
    }
    if (own === undefined) {
      yield { name: record.key, records: [record] };
      continue;
    }
    name = own;
    open.set(record.key, record);
    characters += JSON.stringify(record.values.map(fileValueOf)).length;
  }
  if (open.size > 0) yield { name, records: [...open.values()] };
}
