/** Code that was written for earlier releases. The type check of this package compiles it. */
import { describe, expectTypeOf, it } from "vitest";
import type { Local, LocalEvent, LocalOptions, openLocal, Token } from "./index.js";

const common = { name: "app", servers: "wss://example.com", prefixes: ["a/"] };

describe("code for 403efd15", () => {
  type Given = string | undefined;

  it("builds a reset without a count", () => {
    expectTypeOf<{ type: "reset" }>().toExtend<LocalEvent>();
  });

  it("sends such a reset from a mock", () => {
    expectTypeOf<Local["onEvent"]>((listener) => {
      listener({ type: "reset" });
      return () => {};
    }).toBeFunction();
  });

  it("uses the token option and its result where null is not allowed", () => {
    expectTypeOf<LocalOptions["token"]>().toExtend<Given | (() => Given | Promise<Given>)>();
    expectTypeOf(async ({ token }: LocalOptions): Promise<Given> =>
      typeof token === "function" ? token() : token,
    ).toBeFunction();
  });
});

describe("code for c9607f31", () => {
  it("reads the count of a reset as a number", () => {
    expectTypeOf((event: LocalEvent) =>
      event.type === "reset" ? event.lost : 0,
    ).returns.toEqualTypeOf<number>();
    expectTypeOf<Extract<LocalEvent, { type: "reset" }>["lost"]>().toEqualTypeOf<number>();
    expectTypeOf<{ type: "reset"; lost: number }>().toExtend<LocalEvent>();
    expectTypeOf<{ type: "reset"; lost: string }>().not.toExtend<LocalEvent>();
  });

  it("passes a token function that returns null", () => {
    const options: LocalOptions = { ...common, token: async (): Promise<Token> => null };
    expectTypeOf((open: typeof openLocal) => [
      open(options),
      open({ ...common, token: () => null }),
      // @ts-expect-error: a session is not a token
      open({ ...common, token: async () => ({ accessToken: "a" }) }),
    ]).toBeFunction();
  });
});
