import { fuzz } from "@vclock/toolkit/fuzz";
import { it, vi } from "vitest";

import { NotUtf8Error } from "./errors.js";
import { LogReader, readLog } from "./log-reader.js";
import { decodeFile } from "./read/file-decoder.js";

vi.setConfig({ testTimeout: 300_000 });

const rounds = process.env["FULL"] === undefined ? 10 : 25;

/**
 * A log, and a part of which a long log has many. No log names its own pattern, since that may be
 * as slow as it likes.
 */
const LOGS = {
  jsonl: [
    '{"host":"a","clock":{"a":1},"event":"x","fields":{"k":"v"},"trace":"t"}\n',
    '{"host":"h{n}","clock":{"h{n}":1},"event":"x"}\n',
  ],
  shiviz: ['starts\na {"a": 1}\nends\nb {"a":1, "b":1}\n', 'x\na {"a":{n}}\n'],
  govector: ['a {"a":1}\nstarts\nb {"a":1, "b":1}\nends\n', '"h{n}":1,'],
  timestamps: ['1500000000000000000 a {"a":1}\nstarts\n', '1 a {"a":{n}}\nx\n'],
  "one line": ['starts a {"a":1}\nends a {"a":2}\n', 'x a {"a":{n}}\n'],
  tla: [
    'State 1: <Send line 1>\n/\\ Host = "a"\n/\\ Clock = "{\\"a\\":1}"\n/\\ x = 1\n\n',
    "/\\ x{n} = 1\n",
  ],
} as const;

it.each(Object.entries(LOGS))("a log in the format %s survives fuzzing", async (_, [log, part]) => {
  await fuzz(readLog, { samples: [log], fragments: [part], rounds });
});

it("a log that comes in small chunks survives fuzzing", async () => {
  const read = (text: string): void => {
    const reader = new LogReader({ format: "shiviz" });
    for (let at = 0; at < text.length; at += 7) reader.push(text.slice(at, at + 7));
    reader.end();
  };
  await fuzz(read, { samples: [LOGS.shiviz[0]], rounds });
});

it("the encoding of a file survives fuzzing", async () => {
  const samples = ["\xef\xbb\xbfa\xc3\xa4\n", "\xff\xfea\0\n\0", "\xfe\xff\0a"];
  await fuzz((bytes) => decodeFile(Buffer.from(bytes, "latin1")), {
    samples,
    errors: [NotUtf8Error],
  });
});
