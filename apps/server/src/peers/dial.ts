/** Dials a peer. Where unprotected connections are allowed, it takes as much protection as the other side has. */
import { Call, type CallOptions, type Dialled, type DialFailure, type Protection } from "./call.js";

export interface DialOptions extends Omit<CallOptions, "protection" | "lists" | "onFailure"> {
  /** Called once, in the turn in which the answer arrives, unless the call was given up: no frame is missed. */
  readonly onUp: (dialled: Dialled) => void;
  /** Called once, instead. */
  readonly onFailure: (failure: DialFailure) => void;
}

/**
 * Begins a call.
 *
 * @returns gives the call up; neither callback is called then
 */
export function dial(options: DialOptions): () => void {
  const { trust, onUp, onFailure } = options;
  /** What earlier calls have failed for. */
  const lacks: string[] = [];
  const begin = (protection: Protection, lists: boolean): Call =>
    new Call({
      ...options,
      protection,
      lists,
      onUp: ({ trusted: { secrets, lack }, ...dialled }) => {
        const all = [...lacks, ...(lack === undefined ? [] : [lack])];
        const told = all.length === 0 ? undefined : all.join("; ");
        onUp({ ...dialled, trusted: { secrets, lack: told } });
      },
      onFailure: (failure, weaker) => {
        if (lists && failure.refusal?.code === "version") {
          call = begin(protection, false);
        } else if (weaker !== undefined && trust.allowsUnprotected) {
          lacks.push(failure.reason);
          call = begin(weaker, lists);
        } else {
          onFailure({ ...failure, reason: [failure.reason, ...lacks].join("; before that: ") });
        }
      },
    });
  let call = begin(
    { tls: trust.certificates !== undefined, proof: trust.secrets !== undefined },
    true,
  );
  return () => call.giveUp();
}
