/**
 * No body makes a server fail, or costs it more than linear time. The server runs in this process,
 * so its CPU time is measured.
 */
import { fuzz } from "@vclock/toolkit/fuzz";
import { expect, it } from "vitest";
import { alone, ask, OURS, value } from "./support/http.js";

const operations = [
  { method: "PUT", key: "a", type: "application/json", value: { b: ["\n", 1e15] }, ttlMs: 9000 },
  { method: "DELETE", key: "b", context: "none" },
];

it.each([
  ["POST", "/v1/batch", { operations, atomic: true }],
  ["PUT", "/v1/keys/a", { at: 1_767_225_600_000_000, p: '"' }],
  ["POST", "/api/update", { key: "a", value: value("b"), consistency: "one", server: "s1" }],
])(
  "%s %s survives fuzzing",
  async (method, path, sample) => {
    const server = await alone();
    const send = async (body: string): Promise<number> => {
      const { status } = await ask(server, path, OURS, method, body);
      expect(status).toBeLessThan(500);
      return status;
    };
    const samples = [JSON.stringify(sample)];
    expect(await send(JSON.stringify(sample))).toBeLessThan(300);
    await fuzz(send, { samples, fragments: ['"f{n}":1,'], rounds: 100 });
  },
  300_000,
);
