/**
 * Where a request has to go: the keys of a site are distributed over parts, and each worker keeps
 * some of these.
 */
import type { ChangesRequest, ClientRequest } from "@vclock/protocol";
import { hasPart, partOfKey, partOfPrefix, prefixesOf } from "@vclock/protocol/internal";
import type { PartRange } from "@vclock/replica/site";

/**
 * `here`: this worker can answer. A number: a worker that has this part can. `several`: it takes
 * several workers.
 */
export type Place = "here" | "several" | number;

export function placeOf(request: ClientRequest, range: PartRange): Place {
  switch (request.type) {
    case "status":
    case "trace":
      return "here";
    case "keys":
      return placeOfParts(partsOfPrefixes([request.prefix], range), range);
    case "changes":
      if (hasAll(range)) return "here";
      if (expectsAllReceipts(request, range)) return "several";
      return placeOfParts(partsToFollow(request, range), range);
    case "read":
      return request.page === undefined
        ? placeOfKeys([request.key, ...(request.others ?? [])], range)
        : placeOfParts(partsOfPrefixes([request.key], range), range);
    case "update":
    case "delete":
      // The worker rejects the request if the other keys are not in the same part.
      return placeOfKeys([request.key], range);
  }
}

/**
 * The parts whose changes a request follows, in order; `undefined` for all.
 *
 * A device's receipts are in the parts of the keys that it has written. So it gets those of its
 * changes to these prefixes, and expects no others.
 */
export function partsToFollow(request: ChangesRequest, range: PartRange): number[] | undefined {
  return partsOfPrefixes(prefixesOf(request), range);
}

/** Whether a request is of a device that is wrong about the parts of its prefixes. */
export function expectsAllReceipts(request: ChangesRequest, { patterns }: PartRange): boolean {
  return patterns !== undefined && request.wantsReceipts === true && request.knowsPatterns !== true;
}

function partsOfPrefixes(prefixes: readonly string[], range: PartRange): number[] | undefined {
  const parts = prefixes.map((prefix) => partOfPrefix(prefix, range));
  if (!parts.every((part) => part !== undefined)) return undefined;
  return [...new Set(parts)].toSorted((a, b) => a - b);
}

function placeOfKeys(keys: readonly string[], range: PartRange): Place {
  const parts = keys.map((key) => partOfKey(key, range));
  return placeOfParts(parts, range);
}

/** @param parts `undefined` for all */
function placeOfParts(parts: readonly number[] | undefined, range: PartRange): Place {
  if (parts === undefined) return hasAll(range) ? "here" : "several";
  if (parts.every((part) => hasPart(range, part))) return "here";
  const [first = 0] = parts;
  return parts.every((part) => part === first) ? first : "several";
}

function hasAll({ count, first, last }: PartRange): boolean {
  return last - first + 1 === count;
}
