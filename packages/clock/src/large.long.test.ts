/** `ENTRIES=1000000` makes the values larger still than `FULL=1` does. */
import { testLarge } from "../test/support/large.js";

const ENTRIES = process.env["FULL"] === undefined ? 20_000 : 200_000;

testLarge(Number(process.env["ENTRIES"] ?? ENTRIES));
