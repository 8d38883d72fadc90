const INSPECT = Symbol.for("nodejs.util.inspect.custom");

/** As many characters as Node shows of a string. */
const SHOWN_LENGTH_MAX = 10_000;

/** Shows a value of the caller as Node does. */
export type Show = (value: unknown) => string;

/** `util.inspect`, which Node passes in: this package imports no Node module. */
type NodeInspect = (value: unknown, options: unknown) => string;

/**
 * Makes `console.log` of Node show an instance as its class name and its text, instead of its
 * private fields. Other runtimes ignore it. Call it once, in the `static` block of the class.
 *
 * @param describe the text of an instance; `toString` by default. Types that hold the caller's
 *   values show them with `show`.
 */
export function inspectAsText<T extends object>(
  type: { readonly name: string; readonly prototype: T },
  describe: (instance: T, show: Show) => string = String,
): void {
  Object.defineProperty(type.prototype, INSPECT, {
    configurable: true,
    writable: true,
    value(this: T, _depth: number, options: unknown, inspect: NodeInspect): string {
      const text = describe(this, (value) => inspect(value, options));
      const rest = text.length - SHOWN_LENGTH_MAX;
      const shown =
        rest > 0 ? `${text.slice(0, SHOWN_LENGTH_MAX)}... ${rest} more characters` : text;
      return `${type.name} ${shown}`;
    },
  });
}
