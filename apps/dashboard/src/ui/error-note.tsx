import { useEffect, useRef } from "preact/hooks";
import { Button } from "./controls.js";
import type { Task } from "./task.js";

/** Says why the last thing that the reader started failed, and comes into view if it is not. */
export function ErrorNote({ task: { error, clear } }: { task: Task }) {
  const note = useRef<HTMLDivElement>(null);
  useEffect(() => note.current?.scrollIntoView({ block: "nearest" }), [error]);
  if (error === undefined) return null;
  return (
    <div class="note bad row" role="alert" ref={note}>
      <span class="grow">{error}</span>
      <Button look="low" onClick={clear}>
        Dismiss
      </Button>
    </div>
  );
}
