/** Checks that a value is plain data, so that a read returns exactly what was written. */
import {
  fits64Bits,
  isBytes,
  isDate,
  isPlainObject,
  LONE_SURROGATE,
  VALUE_DEPTH_MAX,
} from "@vclock/protocol/internal";
import { InvalidValueError, TooLargeError } from "../api/errors.js";

/**
 * Checks a value and all its parts.
 *
 * @param nodesMax the most parts. Each takes at least a byte, so a value with more parts than bytes
 *   allowed cannot fit.
 * @throws {InvalidValueError} naming the part that is not plain data
 * @throws {TooLargeError} for more than `nodesMax` parts
 */
export function checkValue(value: unknown, nodesMax: number): { readonly hasOtherRealm: boolean } {
  const walk = new Walk(nodesMax);
  walk.visit(value);
  return walk;
}

class Walk {
  /** Whether the value has bytes or dates of another realm, such as an iframe. */
  hasOtherRealm = false;
  readonly #path: (string | number)[] = [];
  readonly #nodesMax: number;
  #nodes = 0;

  constructor(nodesMax: number) {
    this.#nodesMax = nodesMax;
  }

  visit(value: unknown): void {
    if (++this.#nodes > this.#nodesMax) {
      throw new TooLargeError(`The value has more than ${this.#nodesMax} parts`);
    }
    switch (typeof value) {
      case "string":
        return this.#text(value, "A string");
      case "number":
      case "boolean":
        return;
      case "bigint":
        if (!fits64Bits(value)) this.#fail("A bigint beyond 64 bits cannot be stored");
        return;
      case "object":
        if (value !== null) this.#object(value);
        return;
      case "undefined":
        return this.#fail("undefined cannot be stored", "Store null, or omit the property.");
      case "function":
      case "symbol":
        return this.#fail(`A ${typeof value} cannot be stored`);
    }
  }

  #object(value: object): void {
    if (this.#path.length >= VALUE_DEPTH_MAX) {
      this.#fail(`The value is cyclic, or nested deeper than ${VALUE_DEPTH_MAX}`);
    }
    if (Array.isArray(value)) {
      // By index, so that a hole is found: it reads as undefined.
      for (let index = 0; index < value.length; index += 1) this.#child(index, value[index]);
    } else if (isPlainObject(value)) {
      this.#plainObject(value);
    } else if (isDate(value)) {
      if (Number.isNaN(value.getTime())) this.#fail("An invalid Date cannot be stored");
      this.hasOtherRealm ||= !(value instanceof Date);
    } else if (isBytes(value) && !isSubclass(value)) {
      this.hasOtherRealm ||= !(value instanceof Uint8Array);
    } else {
      const name = (value.constructor as { name?: unknown } | undefined)?.name;
      this.#fail(
        `An instance of ${typeof name === "string" ? name : "a class"} cannot be stored`,
        hintFor(value),
      );
    }
  }

  #plainObject(value: Record<string, unknown>): void {
    if (hasSymbolKey(value)) this.#fail("An object with symbols for keys cannot be stored");
    for (const key of Object.keys(value)) {
      this.#text(key, "A property name");
      this.#child(key, value[key]);
    }
  }

  #child(step: string | number, value: unknown): void {
    this.#path.push(step);
    this.visit(value);
    this.#path.pop();
  }

  #text(text: string, what: string): void {
    if (LONE_SURROGATE.test(text))
      this.#fail(`${what} with half a surrogate pair cannot be stored`);
  }

  #fail(message: string, hint?: string): never {
    const path = this.#path
      .slice(0, 8)
      .map((step, index) =>
        typeof step === "number" ? `[${step}]` : index === 0 ? step : `.${step}`,
      )
      .join("");
    const shown = this.#path.length > 8 ? `${path}…` : path;
    throw new InvalidValueError(shown === "" ? message : `${message} (at ${shown})`, shown, {
      hint,
    });
  }
}

/** A read returns a plain `Uint8Array`, so subclasses other than `Buffer` are rejected. */
function isSubclass({ constructor }: Uint8Array): boolean {
  return constructor.name !== "Uint8Array" && !("isBuffer" in constructor);
}

function hintFor(value: object): string {
  if (value instanceof Map) return "Use Object.fromEntries(map), or an array of pairs.";
  if (value instanceof Set) return "Use an array: [...set].";
  if (ArrayBuffer.isView(value)) return "Use a Uint8Array of its buffer, or an array of numbers.";
  return "Store plain data: null, booleans, numbers, strings, Uint8Array, Date, arrays, plain objects.";
}

/** A symbol that is not enumerable holds no data. Libraries mark objects with such symbols. */
export function hasSymbolKey(value: object): boolean {
  return Object.getOwnPropertySymbols(value).some((symbol) =>
    Object.prototype.propertyIsEnumerable.call(value, symbol),
  );
}
