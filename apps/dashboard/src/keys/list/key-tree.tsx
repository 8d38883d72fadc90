/**
 * Keys as a tree. One stop for the Tab key; the arrow keys move within, and open and close
 * branches.
 */
import { useEffect, useRef } from "preact/hooks";
import { branchLink, keyLink } from "../../ui/route.js";
import { shortKey } from "../../ui/short-ids.js";
import { KeyPreview } from "./key-preview.js";
import { isOpen, nameIn, type Opened, type Row } from "./tree.js";
import { type Level, useLevel } from "./use-level.js";

export interface TreeParts {
  readonly conflicts: boolean;
  /** The link to the key or the branch that the page shows. */
  readonly chosen: string;
  readonly opened: Opened;
  readonly toggle: (branch: string) => void;
  /** The forms that have a draft. */
  readonly typed: ReadonlySet<string>;
  /** Whether there are so few keys that new branches start open. */
  readonly isSmall: boolean;
}

const STEPS: Readonly<Record<string, (at: number, last: number) => number>> = {
  ArrowUp: (at) => Math.max(0, at - 1),
  ArrowDown: (at) => at + 1,
  Home: () => 0,
  End: (_, last) => last,
};

export function KeyTree({ level, parts }: { level: Level; parts: TreeParts }) {
  const tree = useRef<HTMLUListElement>(null);
  const items = () => [...(tree.current?.querySelectorAll<HTMLElement>("[role=treeitem]") ?? [])];
  /**
   * The item that the Tab key reaches: the last one that had the focus, the chosen one, or the
   * first.
   */
  const stop = useRef<Element>(undefined);
  const mark = () => {
    const all = items();
    const isStop = (item: Element) => item === stop.current;
    const isChosen = (item: Element) => item.hasAttribute("aria-current");
    const reached = all.find(isStop) ?? all.find(isChosen) ?? all[0];
    for (const item of all) item.tabIndex = item === reached ? 0 : -1;
  };
  useEffect(() => {
    const observer = new MutationObserver(mark);
    if (tree.current !== null) observer.observe(tree.current, { childList: true, subtree: true });
    mark();
    return () => observer.disconnect();
  }, []);
  const press = (event: KeyboardEvent) => {
    const all = items();
    const at = all.indexOf(document.activeElement as HTMLElement);
    const next = nextOf(all, at, event.key, parts.toggle);
    if (next === undefined) return;
    event.preventDefault();
    all[next]?.focus();
  };
  return (
    <ul
      ref={tree}
      class="key-list"
      role="tree"
      aria-label="Keys"
      onFocusIn={({ target }) => {
        stop.current = target as Element;
        mark();
      }}
      onKeyDown={press}
    >
      <Rows level={level} parts={parts} around="" depth={1} />
    </ul>
  );
}

/** The item to which a key leads; `undefined` for a key that the tree does not know. */
function nextOf(
  items: readonly HTMLElement[],
  at: number,
  key: string,
  toggle: (branch: string) => void,
): number | undefined {
  const step = STEPS[key];
  if (step !== undefined) return step(at, items.length - 1);
  const item = items[at];
  if (item === undefined || (key !== "ArrowRight" && key !== "ArrowLeft")) return undefined;
  const expanded = item.getAttribute("aria-expanded");
  if (expanded === String(key === "ArrowLeft")) {
    toggle(item.title);
    return at;
  }
  if (key === "ArrowRight") return expanded === null ? at : at + 1;
  const depth = Number(item.ariaLevel);
  return Math.max(
    0,
    items.findLastIndex((other, index) => index < at && Number(other.ariaLevel) < depth),
  );
}

interface RowsProps {
  readonly level: Level;
  readonly parts: TreeParts;
  /** The parent branch. The rows leave out its name. */
  readonly around: string;
  readonly depth: number;
}

function Rows({ level, parts, around, depth }: RowsProps) {
  const { found, isSettled, showMore } = level;
  if (found === undefined) {
    return (
      <li role="none" class="faint small">
        Loading…
      </li>
    );
  }
  return (
    <>
      {found.rows.map((row) => (
        <Entry key={`${row.type} ${row.name}`} {...{ row, level, parts, around, depth }} />
      ))}
      {found.isWhole ? null : (
        <li role="none" key="more">
          <button
            type="button"
            role="treeitem"
            aria-level={depth}
            tabIndex={-1}
            aria-disabled={!isSettled}
            onClick={() => (isSettled ? showMore() : undefined)}
          >
            {isSettled ? "Show more" : "Loading…"}
          </button>
        </li>
      )}
      {found.error === undefined ? null : (
        <li role="none" class="note bad" key="error">
          {found.error}
        </li>
      )}
    </>
  );
}

interface EntryProps extends RowsProps {
  readonly row: Row;
}

function Entry({ row, level, parts, around, depth }: EntryProps) {
  const { name } = row;
  const href = row.type === "key" ? keyLink(name) : branchLink(name);
  const isChosen = href === parts.chosen;
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    if (isChosen) link.current?.scrollIntoView({ block: "nearest" });
  }, [isChosen]);
  useEffect(() => {
    const startsOpen = row.type === "branch" && !row.isRecord && parts.isSmall;
    if (startsOpen && !isOpen(parts.opened, name)) parts.toggle(name);
  }, []);
  const shared = {
    ref: link,
    role: "treeitem",
    href,
    title: name,
    tabIndex: -1,
    "aria-level": depth,
    "aria-current": isChosen ? "true" : undefined,
  } as const;
  const shown = shortKey(nameIn(around, name));
  const text = <span class={shown.includes("{") ? "name ids" : "name"}>{shown}</span>;
  if (row.type === "key") {
    return (
      <li role="none">
        <a {...shared}>
          {text}
          {parts.typed.has(`keys/${name}`) ? <span class="small faint">draft</span> : null}
          {row.isConflict ? <span class="count">conflict</span> : null}
          <KeyPreview name={name} listing={level.found} />
        </a>
      </li>
    );
  }
  const format = (count: number) => count.toLocaleString("en") + (row.isPartial ? "+" : "");
  const isExpanded = isOpen(parts.opened, name);
  return (
    <li role="none">
      <a
        {...shared}
        aria-expanded={isExpanded}
        onClick={() => (isChosen ? parts.toggle(name) : undefined)}
      >
        {text}
        {row.conflicts === 0 ? null : (
          <span class="count">{format(row.conflicts)} in conflict</span>
        )}
        <span class="faint small">
          {format(row.keys)}
          <span class="hidden"> keys</span>
        </span>
        {row.isRecord ? <KeyPreview name={name} listing={level.found} isRecord /> : null}
      </a>
      {isExpanded ? (
        <ul role="group">
          <Inner parts={parts} around={name} depth={depth + 1} />
        </ul>
      ) : null}
    </li>
  );
}

function Inner(props: Omit<RowsProps, "level">) {
  return <Rows {...props} level={useLevel(props.around, props.parts.conflicts)} />;
}
