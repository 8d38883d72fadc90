/**
 * What requests leave behind. If they outlive V8's young generation while a program starts, V8 puts
 * all later ones into the old one.
 */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { startFake } from "./support/setup.js";

const SDK = new URL("../dist/index.js", import.meta.url).href;

/** Prints how many bytes are left of each call after collecting only the young generation. */
const program = (address: string, call: string) => `
  import { connect } from ${JSON.stringify(SDK)};
  const store = await connect(${JSON.stringify(address)});
  async function usedAfter(calls) {
    for (let i = 0; i < calls; i++) await store.${call};
    gc({ type: "minor" });
    gc({ type: "minor" });
    return process.memoryUsage().heapUsed;
  }
  await usedAfter(500);
  gc();
  const before = await usedAfter(100);
  console.log(((await usedAfter(1000)) - before) / 1000);
  await store.close();
`;

it.each(['read("k")', 'update("k", 1)'])(
  "%s leaves nothing in the old generation before its code is compiled",
  async (call) => {
    const { address } = await startFake();
    const flags = ["--jitless", "--expose-gc", "--input-type=module"];
    const args = [...flags, "--eval", program(address, call)];
    const { stdout } = await promisify(execFile)(process.execPath, args);
    expect(Number.parseFloat(stdout)).toBeLessThan(300);
  },
  30_000,
);
