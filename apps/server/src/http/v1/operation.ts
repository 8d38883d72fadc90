import type { CausalContext } from "@vclock/clock";
import type { Value } from "@vclock/protocol";

/** One operation of a batch. */
export type Operation = { readonly key: string } & (
  | { readonly method: "GET" }
  | {
      readonly method: "PUT";
      readonly value: Value;
      readonly context: CausalContext | undefined;
      readonly ttlMs: number | undefined;
    }
  | { readonly method: "DELETE"; readonly context: CausalContext | undefined }
);
