import { afterEach, expect, it, vi } from "vitest";
import { checkRuntime } from "./platform.js";

afterEach(() => void vi.unstubAllGlobals());

it("names a missing TextDecoder once", () => {
  vi.stubGlobal("TextDecoder", undefined);
  expect(checkRuntime).toThrow(/^This runtime lacks TextDecoder$/);
});

it("refuses a polyfill of TextDecoder that could not read the stored copy", () => {
  class Lenient extends TextDecoder {
    constructor(label?: string, options?: { fatal?: boolean }) {
      if (options?.fatal) throw new Error("the 'fatal' option is unsupported");
      super(label);
    }
  }
  vi.stubGlobal("TextDecoder", Lenient);
  expect(checkRuntime).toThrow("This runtime lacks the options fatal and ignoreBOM of TextDecoder");
});
