import { VclockError } from "@vclock/sdk";
import type { Failure } from "./state.js";

/** @throws what is not a fault of the servers, the network or the storage, but a bug */
export function failureOf(error: unknown): Failure {
  if (!(error instanceof VclockError)) throw error;
  return { code: error.code, detail: error.detail, message: error.message };
}
