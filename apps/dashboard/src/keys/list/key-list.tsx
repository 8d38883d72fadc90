/** All keys as a tree, and ways to find some. */
import { count } from "@vclock/toolkit/text";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Check, TextField } from "../../ui/controls.js";
import { branchLink, type DataPlace, keyLink } from "../../ui/route.js";
import { KeySearch } from "./key-search.js";
import { KeyTree } from "./key-tree.js";
import { close, isOpen, open, type Opened } from "./tree.js";
import { useTypedPlaces } from "../edit/typed.js";
import { useLevel } from "./use-level.js";

/** With at most this many keys, all branches start open. */
const SMALL = 20;

export interface KeyListProps {
  /** The key that the page shows. */
  readonly chosen: string | undefined;
  /** The branch that the page shows if no key is chosen; empty for none. */
  readonly prefix: string;
  /** The records around that key or branch. */
  readonly place: DataPlace;
}

export function KeyList({ chosen, prefix, place }: KeyListProps) {
  const [start, setStart] = useState("");
  const [conflicts, setConflicts] = useState(false);
  const [opened, setOpened] = useState<Opened>([]);
  const level = useLevel(start, conflicts);
  const enterResults = useEntering(level.isSettled);
  const name = chosen ?? prefix;
  useEffect(() => {
    if (name !== "") setOpened((opened) => open(opened, name));
  }, [name]);
  const toggle = (branch: string) =>
    setOpened((opened) => (isOpen(opened, branch) ? close(opened, branch) : open(opened, branch)));
  const link = chosen === undefined ? branchLink(prefix) : keyLink(chosen);
  const { found } = level;
  const typed = useTypedPlaces();
  const total = found?.total;
  const isSmall = total !== undefined && total <= SMALL;
  const parts = { conflicts, chosen: link, opened, toggle, typed, isSmall };
  return (
    <section class="card stack" aria-label="All keys">
      <TextField
        label="Find keys"
        type="search"
        value={start}
        placeholder="key or prefix"
        change={setStart}
        onKeyDown={enterResults}
      />
      <Check class="check small" checked={conflicts} change={setConflicts}>
        Only conflicts
      </Check>
      {found === undefined ? (
        <p class="faint">Loading…</p>
      ) : found.rows.length > 0 ? (
        <KeyTree level={level} parts={parts} />
      ) : found.error !== undefined ? (
        <p class="note bad">{found.error}</p>
      ) : start === "" ? (
        <p class="faint">
          {conflicts ? "No key is in conflict." : "There are no keys yet. Write the first one."}
        </p>
      ) : (
        <KeySearch text={start} conflicts={conflicts} place={place} />
      )}
      <div class="row">
        <a class="button" href="#/keys">
          New key
        </a>
        {total ? <span class="small faint">{count(total, "key")}</span> : null}
      </div>
    </section>
  );
}

/**
 * Handles the arrow key that moves from the search field to the first result. While the results are
 * outdated, the move waits, because the focused key could disappear.
 */
function useEntering(isSettled: boolean): (event: KeyboardEvent) => void {
  const waiting = useRef<Element>(undefined);
  useLayoutEffect(() => {
    if (!isSettled) return;
    if (waiting.current === document.activeElement) firstResult(waiting.current)?.focus();
    waiting.current = undefined;
  }, [isSettled]);
  return (event) => {
    waiting.current = undefined;
    if (event.key !== "ArrowDown") return;
    event.preventDefault();
    const field = event.currentTarget as Element;
    if (isSettled) firstResult(field)?.focus();
    else waiting.current = field;
  };
}

function firstResult(field: Element): HTMLElement | null | undefined {
  return field.closest("section")?.querySelector<HTMLElement>(".key-list a");
}
