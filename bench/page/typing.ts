/** Steady typing into a shared text, with any provider of Yjs. */
import type { Doc } from "yjs";
import { now } from "./measuring.js";

/** No divisor of the round trip, so that keystrokes fall into all its phases. */
const KEYSTROKE_MS = 70;

/** @returns when each character was typed */
export async function type(doc: Doc, count: number): Promise<number[]> {
  const times: number[] = [];
  while (times.length < count) {
    await new Promise((resolve) => setTimeout(resolve, KEYSTROKE_MS));
    doc.getText().insert(times.push(now()) - 1, "x");
  }
  return times;
}

/** @returns when each character arrived */
export function read(doc: Doc, count: number): Promise<number[]> {
  const times: number[] = [];
  return new Promise((resolve) =>
    doc.getText().observe(({ target }) => {
      while (times.length < target.length) times.push(now());
      if (times.length >= count) resolve(times);
    }),
  );
}
