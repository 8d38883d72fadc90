/** Details of the event under the pointer, and which of the two chosen events came first. */
import { isUnseenUpdate, showControls, type TraceEvent, updateDot } from "@vclock/trace";
import { Head } from "../ui/controls.js";
import { shortDot } from "../ui/hosts.js";
import { timeText } from "../ui/time.js";
import { type Picture, relationOf } from "./model.js";

interface Drawing {
  readonly picture: Picture;
  readonly colourOf: (host: string) => string;
}

interface Props extends Drawing {
  readonly cursor: TraceEvent | undefined;
  /** The chosen events. */
  readonly a: TraceEvent | undefined;
  readonly b: TraceEvent | undefined;
  readonly forget: () => void;
}

export function Panel({ picture, colourOf, cursor, a, b, forget }: Props) {
  return (
    <aside class="stack" aria-label="Events">
      <section class="card">
        <h3>Which came first?</h3>
        <div class="stack" role="status">
          {a === undefined ? (
            <p class="faint">Choose two events: click them, or use the arrow keys and Enter.</p>
          ) : (
            <>
              <Named letter="A" event={a} other={b} {...{ picture, colourOf }} />
              {b === undefined ? (
                <p class="faint">Choose a second one.</p>
              ) : (
                <>
                  <Named letter="B" event={b} other={a} {...{ picture, colourOf }} />
                  <Verdict a={a} b={b} {...{ picture, colourOf }} />
                </>
              )}
            </>
          )}
        </div>
        {a === undefined ? null : (
          <button type="button" class="button" style={{ marginTop: "12px" }} onClick={forget}>
            Clear selection
          </button>
        )}
      </section>
      <section class="card">
        <h3>{cursor === undefined ? "An event" : "This event"}</h3>
        {cursor === undefined ? (
          <p class="faint">Point at an event to see its clock.</p>
        ) : (
          <Details event={cursor} {...{ picture, colourOf }} />
        )}
      </section>
    </aside>
  );
}

interface EventProps extends Drawing {
  readonly event: TraceEvent;
}

/** Its host and number, and what happened. */
function EventText({ picture, event, colourOf }: EventProps) {
  return (
    <>
      <span class={`server ${colourOf(event.host)}`}>
        {showControls(event.host)}:{picture.sourceOf(event).n}
      </span>{" "}
      {showControls(event.text)}
    </>
  );
}

function Named({
  letter,
  other,
  ...props
}: EventProps & { letter: string; other: TraceEvent | undefined }) {
  const dot = updateDot(props.event);
  const otherDot = other && updateDot(other);
  return (
    <p>
      <strong>{letter}</strong> <EventText {...props} />
      {dot === undefined ? null : (
        <span
          class="faint"
          title={`The number of the update, not of the event: ${showControls(dot)}`}
        >
          {" "}
          (dot {showControls(shortDot(dot, otherDot === undefined ? [] : [otherDot]))})
        </span>
      )}
    </p>
  );
}

function Verdict({ a, b, picture, colourOf }: Drawing & { a: TraceEvent; b: TraceEvent }) {
  const { order, path } = relationOf(picture.execution, a, b);
  if (order === "equal") return <p>A and B are the same event.</p>;
  if (order === "concurrent") {
    return (
      <p class="note warn">
        <strong>A and B are concurrent.</strong> Each clock counts an event that the other does not,
        so neither event can have influenced the other.
      </p>
    );
  }
  const [first, second] = order === "before" ? ["A", "B"] : ["B", "A"];
  const [earlier, later] = order === "before" ? [a, b] : [b, a];
  return (
    <>
      {isUnseenUpdate(picture.execution, earlier, later) ? (
        <p class="note warn">
          <strong>The updates are concurrent.</strong>{" "}
          {a.host === b.host ? `Server ${showControls(a.host)}` : "The servers"} processed {first}{" "}
          before {second}, but {second}'s client had not seen {first}. Both values were kept. The
          path from {first} to {second}:
        </p>
      ) : (
        <p class="note good">
          <strong>
            {first} happened before {second}.
          </strong>{" "}
          The clock of {second} counts {first}. The path from {first} to {second}:
        </p>
      )}
      <ol class="way-list">
        {path.map((event) => (
          <li key={`${event.host} ${event.index}`}>
            <EventText {...{ picture, event, colourOf }} />
          </li>
        ))}
      </ol>
    </>
  );
}

function Details({ picture, event, colourOf }: EventProps) {
  const { n, clock, fields, atMs } = picture.sourceOf(event);
  const others = Object.entries(fields).filter(([name]) => name !== "kind");
  return (
    <div class="stack" data-details={`${event.host}:${n}`}>
      <p>
        <EventText {...{ picture, event, colourOf }} />
      </p>
      <table class="small">
        <caption class="hidden">Its clock</caption>
        <Head texts={["knows of"]} numbers={["events"]} />
        <tbody>
          {Object.entries(clock)
            .sort(([a], [b]) => (a < b ? -1 : 1))
            .map(([host, count]) => (
              <tr key={host}>
                <th scope="row">
                  <span class={`server ${colourOf(picture.nameOf(host))}`}>
                    {showControls(picture.nameOf(host))}
                  </span>
                </th>
                <td class="number">{count}</td>
              </tr>
            ))}
        </tbody>
      </table>
      <dl class="details small">
        {atMs === undefined ? null : (
          <>
            <dt>at</dt>
            <dd>{timeText(atMs)} by its own clock</dd>
          </>
        )}
        {others.map(([name, value]) => (
          <>
            <dt>{showControls(name)}</dt>
            <dd class="mono">{showControls(value)}</dd>
          </>
        ))}
      </dl>
    </div>
  );
}
