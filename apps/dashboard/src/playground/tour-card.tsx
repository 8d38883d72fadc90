/** The guided tour, beside the cluster that it plays in. */
import { useEffect, useState } from "preact/hooks";
import { useCluster } from "../api/live.js";
import { store, storedJson } from "../api/storage.js";
import type { PlaygroundState } from "../api/types.js";
import type { Held } from "../keys/model.js";
import { Siblings } from "../keys/siblings.js";
import { useKey } from "../keys/edit/use-key.js";
import { Button } from "../ui/controls.js";
import { isInConflict, nextStep, type Roles, signatureOf, STEPS, TOUR_KEY } from "./tour.js";

interface Props {
  readonly playground: PlaygroundState;
  readonly held: readonly Held[];
  readonly roles: Roles;
  readonly refreshHeld: () => Promise<unknown>;
  /** Restores all connections: the first step needs them. */
  readonly heal: () => void;
}

/** The step that resolves the conflict. */
const LAST = STEPS.length - 1;

export function Tour({ playground, held, roles, refreshHeld, heal }: Props) {
  const cluster = useCluster();
  const [{ at, before }, setProgress] = useProgress();
  const signature = signatureOf(held);
  const isKnown = held.length > 0 && held.every(({ reading }) => reading !== undefined);
  const isBegun = before !== undefined;
  useEffect(() => {
    if (isKnown && !isBegun) setProgress({ at, before: signature });
  }, [isKnown, isBegun]);
  const next = isBegun ? nextStep(at, { cluster, playground, held, before }, roles) : at;
  useEffect(() => {
    if (next !== at) setProgress({ at: next, before: signature });
  }, [next, at]);
  /** Before and after the tour, a conflict comes from other writers. */
  const isUnexpected = (at === 0 || at > LAST) && isInConflict(held);
  const restart = () => {
    heal();
    setProgress({ at: 0, before: signature });
  };
  return (
    <section class="card tour">
      <header>
        <h2>A tour in five steps</h2>
        {at === 0 ? null : (
          <Button look="low" onClick={restart}>
            Restart the tour
          </Button>
        )}
      </header>
      {at === 0 ? (
        <p class="faint lead">
          Every server has a copy of all data. See what happens to the copies when the servers
          cannot reach each other.
        </p>
      ) : null}
      <ol>
        {STEPS.map(({ title, text, seen }, i) => (
          <li
            key={title}
            class={i < at ? "done" : i === at ? "now" : ""}
            aria-current={i === at ? "step" : undefined}
          >
            <strong>{title}</strong>
            {i === at ? <p>{text(roles)}</p> : null}
            {i < at ? <p class="small">{seen}</p> : null}
          </li>
        ))}
      </ol>
      <p class="hidden" role="status">
        {at === 0 ? "" : `Step ${at} is done. ${STEPS[at - 1]?.seen ?? ""}`}
      </p>
      <div class="stack">
        {at < STEPS.length ? null : (
          <p class="note good">
            The tour is complete. <a href="#/trace">Open the space–time diagram</a> and click the
            two updates: it shows that neither came first.
          </p>
        )}
        {at === 0 && playground.cuts.length > 0 ? (
          <p class="note warn">To start the tour, restore all connections.</p>
        ) : null}
        {isUnexpected ? (
          <p class="note warn">
            {at === 0
              ? `${TOUR_KEY} is already in conflict. To start the tour, keep one of its values, or merge them.`
              : `${TOUR_KEY} is in conflict again. Keep one of its values, or merge them.`}
          </p>
        ) : null}
        {at === LAST || isUnexpected ? <Resolve refreshHeld={refreshHeld} /> : null}
      </div>
    </section>
  );
}

function Resolve({ refreshHeld }: Pick<Props, "refreshHeld">) {
  return <Siblings edited={useKey(TOUR_KEY, refreshHeld)} />;
}

interface Progress {
  /** The current step, from 0. */
  readonly at: number;
  /**
   * The live versions of all servers as the step began; `undefined` until the servers have
   * answered.
   */
  readonly before: string | undefined;
}

const STORED = "vclock-tour";
const START: Progress = { at: 0, before: undefined };

let left: Progress | undefined;

/**
 * Where the tour stands. It is kept while the reader looks at another view, and when the page is
 * loaded again.
 */
function useProgress(): [Progress, (progress: Progress) => void] {
  const [progress, setProgress] = useState(
    () => left ?? (storedJson(STORED) as Progress | null) ?? START,
  );
  useEffect(() => {
    left = progress;
    store(STORED, JSON.stringify(progress));
  }, [progress]);
  return [progress, setProgress];
}
