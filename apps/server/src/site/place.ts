/**
 * Where a request has to go: the keys of a site are distributed over parts, and each worker keeps
 * some of these.
 */
import type { ClientRequest } from "@vclock/protocol";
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
      return placeOfPrefix(request.prefix, range);
    case "changes": {
      // A device's receipts are in the parts of the keys that it has written.
      const [first = "here", ...others] = prefixesOf(request).map((each) =>
        placeOfPrefix(each, range),
      );
      return others.every((place) => place === first) ? first : "several";
    }
    case "read":
      return request.page === undefined
        ? placeOfKeys([request.key, ...(request.others ?? [])], range)
        : placeOfPrefix(request.key, range);
    case "update":
    case "delete":
      // The worker rejects the request if the other keys are not in the same part.
      return placeOfKeys([request.key], range);
  }
}

function placeOfKeys(keys: readonly string[], range: PartRange): Place {
  const parts = keys.map((key) => partOfKey(key, range));
  if (parts.every((part) => hasPart(range, part))) return "here";
  const [first = 0] = parts;
  return parts.every((part) => part === first) ? first : "several";
}

function placeOfPrefix(prefix: string, range: PartRange): Place {
  if (range.last - range.first + 1 === range.count) return "here";
  return partOfPrefix(prefix, range) === undefined ? "several" : placeOfKeys([prefix], range);
}
