import { fuzz } from "@vclock/toolkit/fuzz";
import { it, vi } from "vitest";

import { CheckerError } from "./errors.js";
import { parseHistory } from "./history/parse.js";
import { readTransactions, type TransactionFormat } from "./transactions/readers/read.js";

vi.setConfig({ testTimeout: 300_000 });

const errors = [CheckerError];

it("a history survives fuzzing", async () => {
  const header = '{"history":1,"model":"multi-value","servers":3,"before":{"a":1}}\n';
  const update =
    '{"session":"c{n}","operation":"update","key":"k","value":[1],"start":0,"end":1,"outcome":"ok"}\n';
  await fuzz(parseHistory, {
    samples: [header + update],
    fragments: [update, '"f{n}":1,'],
    errors,
    rounds: 100,
  });
});

/** A sample, and a part of which a long history has many. */
const FORMATS: Readonly<Record<TransactionFormat, readonly [string, string]>> = {
  "json-lines": [
    '{"initial":0}\n{"session":"a","transaction":[["r","x",0],["w","y",2]],"outcome":"ok"}\n',
    '["w","x{n}",1],',
  ],
  plume: ["w(1, 2,3,4)\nr(1,2,5,-1)\n", "w({n},1,{n},{n})\n"],
  dbcop: [
    '{"data":[[{"events":[{"Write":{"variable":0,"version":1}},["r",0,1]],"committed":true}]]}',
    '["w",{n},1],',
  ],
  "dbcop-text": ["// a\n[x:=1 y==2] [z==?]!\n---\n[x==1]\n", "[x:={n}] "],
  "jepsen-edn": [
    '{:process 0, :type :invoke, :f :txn, :value [[:w :y 2]]} ; a\n{:process 0 :type :ok :f :txn :value [[:w :y 2]] :a #{"b\\n" #_ \\c}}',
    "{:process {n} :type :invoke :f :read}",
  ],
  "jepsen-json": [
    '{"process":0,"type":"invoke","f":"write","value":1}\n{"process":0,"type":"ok","f":"write","value":1}\n',
    '{"process":{n},"type":"invoke","f":"read"}\n',
  ],
  awdit: ["w x 1\n---\nr x nil\n===\nr x 1\n", "w x{n} 1\n-\n"],
};

it.each(Object.entries(FORMATS))("%s survives fuzzing", async (format, [sample, part]) => {
  const options = { samples: [sample], fragments: [part], errors, rounds: 50 };
  await fuzz((text) => readTransactions(text), options);
  await fuzz((text) => readTransactions(text, format as TransactionFormat), options);
});
