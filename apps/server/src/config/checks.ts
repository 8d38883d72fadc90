/** Checks single fields of a configuration. Each throws {@link InvalidOptionsError} with the name of the field. */
import { InvalidOptionsError } from "../errors.js";

export function record(value: unknown, field: string): asserts value is Record<string, unknown> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw new InvalidOptionsError(`${field}: not an object`);
  }
}

export function text(value: unknown, field: string): string {
  if (typeof value !== "string" || value === "") {
    throw new InvalidOptionsError(
      `${field}: ${JSON.stringify(value) ?? "undefined"} is not a text`,
    );
  }
  return value;
}

/** Whether this is a name as in DNS, without scheme, port or wildcard. */
export function isHostName(name: string): boolean {
  return /^\w[\w.-]{0,253}$/.test(name);
}

/** Accepts the number of a port; 0 stands for any free port. */
export function port(value: unknown, field: string): number {
  if (!Number.isInteger(value) || Number(value) < 0 || Number(value) > 65_535) {
    throw new InvalidOptionsError(
      `${field}: ${JSON.stringify(value) ?? "undefined"} is not a port from 0 to 65535`,
    );
  }
  return Number(value);
}

export function oneOf<T extends string>(value: unknown, choices: readonly T[], field: string): T {
  const found = choices.find((choice) => choice === value);
  if (found === undefined) {
    throw new InvalidOptionsError(
      `${field}: ${JSON.stringify(value)} is none of ${choices.join(", ")}`,
    );
  }
  return found;
}
