/** A batch with `"atomic": true`: updates and deletes that happen together, or reads of one moment. */
import type { CausalContext, VersionVector } from "@vclock/clock";
import type { KeyChange, KeyOutcome, ReadReply, Value, WriteReply } from "@vclock/protocol";
import type { Operations, Terms } from "../../clients/operations.js";
import { HttpError } from "../http-error.js";
import { readDocument, readProblem, writeDocument } from "./documents.js";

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

export interface Results {
  readonly documents: readonly object[];
  readonly clock: VersionVector;
}

/** @throws HttpError if one of them fails: then nothing was changed, or the error says that it is unknown */
export async function runGroup(
  operations: Operations,
  [first, ...others]: readonly Operation[],
  terms: Terms,
): Promise<Results> {
  if (first === undefined) throw HttpError.badRequest("There are no operations");
  const isRead = first.method === "GET";
  if (others.some(({ method }) => (method === "GET") !== isRead)) {
    throw HttpError.badRequest(
      "An atomic batch has either only reads, or only updates and deletes",
    );
  }
  const { key } = first;
  if (isRead) {
    const reply = await operations.read(key, {
      ...terms,
      others: others.map((other) => other.key),
    });
    const keys = [{ key, versions: reply.versions }, ...(reply.others ?? [])];
    const documents = keys.map((each) =>
      readResult(each.key, { ...reply, versions: each.versions }),
    );
    return { documents, clock: reply.clock };
  }
  const reply = await operations.changeMany(changeOf(first), others.map(changeOf), terms);
  const outcomes = [reply, ...(reply.others ?? [])];
  const documents = outcomes.map((outcome, at) =>
    writeResult(at === 0 ? key : (others[at - 1]?.key ?? ""), reply, outcome),
  );
  return { documents, clock: reply.clock };
}

function writeResult(
  key: string,
  reply: WriteReply,
  { dot, context, siblings }: KeyOutcome | WriteReply,
): object {
  return { status: 200, ...writeDocument(key, { ...reply, dot, context, siblings }) };
}

/** What a read of one key answers within a batch. */
export function readResult(key: string, reply: ReadReply): object {
  const isOne = reply.versions.length === 1;
  return isOne ? { status: 200, ...readDocument(key, reply) } : readProblem(key, reply);
}

function changeOf(operation: Operation): KeyChange {
  const { key } = operation;
  if (operation.method === "PUT") {
    const { value, context, ttlMs } = operation;
    return { key, value, context, ttlMs };
  }
  const context = operation.method === "DELETE" ? operation.context : undefined;
  return { key, value: undefined, context, ttlMs: undefined };
}
