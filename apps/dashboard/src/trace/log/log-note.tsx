/** Above the diagram of a log: its progress, why it could not be read, and what was found in it. */
import { showControls } from "@vclock/trace";
import { useState } from "preact/hooks";
import { Button, Select, submitting, TextField } from "../../ui/controls.js";
import { WINDOW_EVENTS } from "./log-messages.js";
import type { Failure, LogState, OpenLog, Reading } from "./use-log.js";

/** For a log whose lines hold one event each. */
const PATTERN = String.raw`(?<host>\S+) (?<clock>\{.*?\}) (?<event>.*)`;

export function LogReading({ reading, close }: { reading: Reading; close: () => void }) {
  const { name, readBytes, totalBytes } = reading;
  const isRead = readBytes >= totalBytes;
  const share = totalBytes === 0 ? 1 : readBytes / totalBytes;
  return (
    <div class="note stack" role="status">
      <div class="row">
        <strong>{showControls(name)}</strong>
        <span class="grow">
          {isRead ? "checking its clocks…" : `reading, ${Math.floor(share * 100)} %`}
        </span>
        <Button onClick={close}>Stop</Button>
      </div>
      <progress aria-label={`Reading ${name}`} max={1} value={isRead ? undefined : share} />
    </div>
  );
}

type FailureProps = Pick<LogState, "open" | "close"> & { failure: Failure };

export function LogFailure({ failure: { message, file }, open, close }: FailureProps) {
  const [pattern, setPattern] = useState(PATTERN);
  return (
    <form class="note bad stack" onSubmit={submitting(() => open(file, pattern))}>
      <p role="alert">{message}</p>
      <TextField
        label="A regular expression for one of its events, with the named groups host, clock and event"
        class="input mono"
        value={pattern}
        spellcheck={false}
        change={setPattern}
      />
      <div class="row">
        <Button type="submit" look="main">
          Read the log
        </Button>
        <Button onClick={close}>Cancel</Button>
      </div>
    </form>
  );
}

export function LogNote({ log, choose, move, close }: LogState & { log: OpenLog }) {
  const { summary, window, isLarge } = log;
  const { name, executions, remarks } = summary;
  return (
    <div class="note stack">
      <div class="row">
        <strong>{showControls(name)}</strong>
        {executions.length < 2 ? null : (
          <Select
            class="input pick"
            aria-label="Execution"
            value={String(window.execution)}
            change={(number) => choose(Number(number))}
          >
            {executions.map(({ label, size }, i) => (
              <option key={label} value={i}>
                {label === "" ? `execution ${i + 1}` : showControls(label)} (
                {size.toLocaleString("en")} events)
              </option>
            ))}
          </Select>
        )}
        <span class="grow" />
        <Button onClick={close}>Back to the live diagram</Button>
      </div>
      <ul class="remarks small">
        {remarks.map((remark) => (
          <li key={remark}>{remark}</li>
        ))}
      </ul>
      {isLarge ? <Windows log={log} move={move} /> : null}
    </div>
  );
}

/** Which part of a large log is drawn, and the way to the others. */
function Windows({ log: { summary, window }, move }: { log: OpenLog; move: LogState["move"] }) {
  const { first, events, fitting, execution } = window;
  const size = summary.executions[execution]?.size ?? 0;
  const end = first + events.length;
  const last = Math.max(0, Math.ceil(fitting / WINDOW_EVENTS) - 1) * WINDOW_EVENTS;
  const number = (count: number) => count.toLocaleString("en");
  const jump = (event: Event) => {
    const wanted = Number((event.currentTarget as HTMLInputElement).value);
    if (wanted >= 1) move(Math.min(last, Math.floor((wanted - 1) / WINDOW_EVENTS) * WINDOW_EVENTS));
  };
  return (
    <div class="row windows">
      <Button disabled={first === 0} onClick={() => move(Math.max(0, first - WINDOW_EVENTS))}>
        ↑ Earlier
      </Button>
      <Button disabled={end >= fitting} onClick={() => move(first + WINDOW_EVENTS)}>
        ↓ Later
      </Button>
      <span data-drawn role="status">
        {events.length === 0
          ? `None of ${number(size)} events match.`
          : `Events ${number(first + 1)}–${number(end)} of ${number(fitting)}${
              fitting < size ? ` that match (of ${number(size)})` : ""
            } are drawn.`}
      </span>
      <label class="row small">
        Go to event
        <input
          class="input jump"
          type="number"
          min={1}
          max={Math.max(1, fitting)}
          placeholder={String(first + 1)}
          onChange={jump}
        />
      </label>
    </div>
  );
}
