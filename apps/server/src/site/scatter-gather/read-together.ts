/**
 * Reads from several workers as of one clock, so that the reader sees a state that causality
 * allows.
 *
 * Each worker's clock advances independently. So all workers are read first, then asked whether
 * their results still hold at the newest of their clocks. If a result has changed, its worker
 * returns the newer one, and the others are asked again.
 */
import { VersionVector } from "@vclock/clock";
import type { ChangedKey, ReadReply, ReadRequest } from "@vclock/protocol";
import { partOfKey } from "@vclock/protocol/internal";
import type { PartRange } from "@vclock/replica/site";
import { failure } from "../../errors/failure.js";
import { mergePages, shareOf } from "./pages.js";
import { type Asked, FailedRequest, type PartReply, type Workers } from "../workers.js";

/** The result of one worker. */
interface Piece {
  readonly request: ReadRequest;
  /** One of the worker's parts, by which requests reach it. */
  readonly part: number;
  /** The parts whose keys the page has. `undefined`: the read names its keys. */
  readonly range?: Pick<PartRange, "first" | "last">;
  readonly response: PartReply<ReadRequest>;
  /** The result is unchanged from the reply's clock up to this one. */
  readonly until: VersionVector;
}

/** @throws FailedRequest */
export async function readTogether(
  workers: Workers,
  asked: Asked<ReadRequest>,
): Promise<ReadReply> {
  let pieces = await firstPieces(workers, asked);
  while (performance.now() < asked.untilMs) {
    const clock = pieces.reduce(
      (all, { response }) => all.merge(response.reply.clock),
      VersionVector.empty,
    );
    const isLevel = ({ until }: Piece): boolean => until.dominates(clock);
    if (pieces.every(isLevel)) return join(workers.name, asked.request, pieces, clock);
    const again = pieces.map(async (piece) =>
      isLevel(piece) ? piece : askAgain(workers, asked, piece, clock),
    );
    const next = await Promise.all(again);
    pieces = next.every(isWhole) ? next : await firstPieces(workers, asked);
  }
  const message =
    "these keys change too often to be read at one moment: give them a common tag, as in {order:7}state and {order:7}items";
  const { id } = asked.request;
  throw new FailedRequest(failure(workers.name, { id, code: "unavailable", message }));
}

async function firstPieces(workers: Workers, asked: Asked<ReadRequest>): Promise<Piece[]> {
  const { key, others = [], page } = asked.request;
  if (page !== undefined) {
    const share = { ...page, limit: shareOf(page.limit, workers) };
    const request = { ...asked.request, page: share };
    const all = await workers.askAll({ ...asked, request });
    return all.map((response) => {
      return {
        request,
        part: response.first,
        range: response,
        response,
        until: response.reply.clock,
      };
    });
  }
  const parts = new Map<number, string[]>();
  for (const name of new Set([key, ...others])) {
    const part = workers.together(partOfKey(name, workers.range));
    parts.set(part, [...(parts.get(part) ?? []), name]);
  }
  const asking = [...parts].map(async ([part, [first = key, ...rest]]): Promise<Piece> => {
    const request = { ...asked.request, key: first, others: rest };
    const response = await workers.ask(part, { ...asked, request });
    return { request, part, response, until: response.reply.clock };
  });
  return Promise.all(asking);
}

/** Asks for the same at a newer clock. */
async function askAgain(
  workers: Workers,
  asked: Asked<ReadRequest>,
  { response: before, ...piece }: Piece,
  session: VersionVector,
): Promise<Piece> {
  const at = before.reply.clock;
  const newer = { ...piece.request, session, consistency: "one" } as const;
  const response = await workers.ask(piece.part, { ...asked, request: newer, at });
  const isSame = response.reply.clock.equals(at);
  return { ...piece, response, until: isSame ? session : response.reply.clock };
}

/** A worker with fewer parts may have taken over meanwhile. Its page then lacks keys. */
function isWhole({ range, response }: Piece): boolean {
  return range === undefined || (response.first <= range.first && response.last >= range.last);
}

function join(
  server: string,
  { id, key, others = [], page }: ReadRequest,
  pieces: readonly Piece[],
  clock: VersionVector,
): ReadReply {
  const replies = pieces.map(({ response }) => response.reply);
  const answered = [...new Set(replies.flatMap((reply) => [reply.server, ...reply.answered]))];
  const base = { type: "readReply", id, clock, server, answered, unreachable: [] } as const;
  if (page !== undefined) {
    const pages = replies.map((reply) => ({ items: reply.others ?? [], after: reply.after }));
    const { items, after } = mergePages(pages, page.limit);
    return { ...base, versions: [], others: items, after };
  }
  const found = new Map<string, ChangedKey["versions"]>();
  for (const { request, response } of pieces) {
    found.set(request.key, response.reply.versions);
    for (const other of response.reply.others ?? []) found.set(other.key, other.versions);
  }
  const versionsOf = (name: string): ChangedKey["versions"] => found.get(name) ?? [];
  const show = (name: string): ChangedKey => ({ key: name, versions: versionsOf(name) });
  return { ...base, versions: versionsOf(key), others: others.map(show), after: undefined };
}
