/** Lets an optional field have any kind, although readers skip only scalars. */
import { REQUEST_SCAN } from "../base/limits.js";
import { StructureError } from "../base/errors.js";
import { pack, unpackScanned } from "../msgpack/msgpack.js";
import { scanMessage } from "../msgpack/scan.js";
import { binary, type Kind, Mismatch } from "./kind.js";

/** The msgpack of a value, as binary. */
export function packed<T>(kind: Kind<T>, limits: typeof REQUEST_SCAN = REQUEST_SCAN): Kind<T> {
  const label = `binary with the msgpack of (${kind.label})`;
  return {
    label,
    inner: [kind],
    encode: (value) => pack(kind.encode(value)),
    decode: (plain) => {
      const bytes = binary.decode(plain);
      try {
        return kind.decode(unpackScanned(bytes, scanMessage(bytes, limits, kind.shape)));
      } catch (cause) {
        throw cause instanceof StructureError ? new Mismatch(label, plain, { cause }) : cause;
      }
    },
  };
}
