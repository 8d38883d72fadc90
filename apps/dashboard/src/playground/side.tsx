/** One server of the playground: what it holds, a way to write there, and switches. */
import { steer, update } from "../api/client.js";
import { useCluster } from "../api/live.js";
import type { Clock, Member, Reading, ServerState } from "../api/types.js";
import { knownOf, stateOf } from "../cluster/model.js";
import { ServerHeader } from "../cluster/server-card.js";
import { useEditing } from "../keys/edit/editing.js";
import { outcomeOf, presentText } from "../keys/edit/outlook.js";
import { Button, Input, submitting } from "../ui/controls.js";
import { hostClass, nodeNames, PageLink, serverNames, ShortName } from "../ui/hosts.js";
import type { Task } from "../ui/task.js";
import { useMe, whyNotWrite } from "../user/me.js";
import { parseDraft } from "../values/draft.js";
import { showShort } from "../values/show.js";
import { TOUR_KEY } from "./tour.js";

interface Props {
  readonly member: Member;
  readonly task: Task;
  readonly state: ServerState | undefined;
  /** What it holds by itself. */
  readonly latest: Reading | undefined;
  /** All node ids that are in any server's clock, and the newest of each. */
  readonly nodes: readonly string[];
  readonly newest: Clock;
  readonly suggestion: string;
  readonly refreshHeld: () => Promise<unknown>;
}

export function Side(props: Props) {
  const cluster = useCluster();
  const { member, state, latest, nodes, newest } = props;
  const { name } = member;
  const known = knownOf(cluster, member);
  const ids = nodeNames(cluster, nodes);
  const badge =
    state === "paused" || state === "starting"
      ? ({ text: state, tone: "warn" } as const)
      : stateOf(cluster, member);
  return (
    <section class={`card server-card stack ${hostClass(cluster, name)}`} aria-label={name}>
      <ServerHeader name={name} state={badge} />
      <div>
        <p class="small faint">
          <code>{TOUR_KEY}</code> is
        </p>
        <p class="holds" data-holds={name}>
          {latest === undefined ? "?" : <Holds reading={latest} />}
        </p>
        <p class="small faint">
          clock {nodes.length === 0 ? "is empty" : null}
          {nodes.map((node) => {
            const counter = known?.clock[node] ?? 0;
            const isBehind = counter < (newest[node] ?? 0);
            return (
              <span key={node} class={isBehind ? "tick behind" : "tick"} title={node}>
                {ids.get(node)}:{known === undefined ? "?" : counter}
                {isBehind ? <span class="hidden"> behind</span> : null}
              </span>
            );
          })}
        </p>
      </div>
      <Write {...props} />
      <Switches {...props} />
    </section>
  );
}

function Holds({ reading: { versions } }: { reading: Reading }) {
  if (versions.length === 0) return <span class="faint">nothing yet</span>;
  return (
    <>
      {versions.map(({ dot, value }, i) => (
        <span key={dot}>
          {i === 0 ? "" : <span class="faint"> ∥ </span>}
          {showShort(value, 24)}
        </span>
      ))}
    </>
  );
}

function Write({ member: { name }, task, latest, suggestion, refreshHeld }: Props) {
  const cluster = useCluster();
  const { reading, news, draft, hold, release } = useEditing(`playground/${name}`, latest);
  const isFirst = reading === undefined || reading.versions.length === 0;
  const text = draft?.text ?? (isFirst ? "blue" : suggestion);
  const whyNot = whyNotWrite(useMe(), TOUR_KEY);
  const isOff = reading === undefined || whyNot !== undefined;
  const submit = () => {
    if (reading === undefined) return;
    task.run(async () => {
      await update({
        key: TOUR_KEY,
        value: parseDraft({ text, type: "text" }),
        context: reading.context,
        server: name,
        // One server is enough here: so both sides of a partition accept updates.
        consistency: "one",
      });
      await refreshHeld();
      release();
    });
  };
  return (
    <form class="stack" onSubmit={submitting(submit)}>
      <div class="row write">
        <Input
          disabled={isOff}
          aria-label={`New value at ${name}`}
          value={text}
          change={(text) => hold({ draft: { text, type: "text" } })}
        />
        <Button type="submit" look="main" disabled={isOff || task.isBusy}>
          Write at <ShortName name={name} short={serverNames(cluster).get(name)} />
        </Button>
      </div>
      {whyNot === undefined ? null : <p class="small faint">{whyNot}</p>}
      {news === undefined ? null : (
        <div class="note warn small row" role="alert">
          <span class="grow">
            {TOUR_KEY} has changed since you started. {presentText(news)} If you write anyway,{" "}
            {outcomeOf(reading, news)}.
          </span>
          <Button onClick={release}>
            Cancel<span class="hidden"> writing at {name}</span>
          </Button>
        </div>
      )}
    </form>
  );
}

function Switches({ member: { name, isSelf, page, isConnected }, task, state }: Props) {
  const act = (action: "pause" | "resume" | "restart") => () => task.run(() => steer(action, name));
  const isPaused = state === "paused";
  return (
    <div class="row">
      {isSelf ? null : (
        <Button onClick={act(isPaused ? "resume" : "pause")}>
          {isPaused ? "Resume" : "Pause"}
          <span class="hidden"> {name}</span>
        </Button>
      )}
      <Button disabled={isPaused} onClick={act("restart")}>
        Restart<span class="hidden"> {name}</span>
      </Button>
      {isSelf || page === undefined ? (
        <span class="small faint">
          {name} serves this dashboard. Pause it from another server's dashboard.
        </span>
      ) : isConnected === true ? (
        <span class="small faint">It has no dashboard, so its values are unknown here.</span>
      ) : (
        <PageLink page={`${page}#/playground`} text="its dashboard" />
      )}
    </div>
  );
}
