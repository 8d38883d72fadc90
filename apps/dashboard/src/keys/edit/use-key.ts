/** The state of a key's view: the shown values, the draft, and the result of the last write. */
import { useEffect } from "preact/hooks";
import { add, ApiError, NOTHING_SEEN, update } from "../../api/client.js";
import type { RawValue, Reading, Written } from "../../api/types.js";
import { type Task, useTask } from "../../ui/task.js";
import { useMe, whyNotWrite } from "../../user/me.js";
import { type Draft, parseDraft } from "../../values/draft.js";
import { type Editing, useEditing } from "./editing.js";
import { former, type Former, type LastChange, useLastChange } from "./last-change.js";
import { bytesOf, classifyVersion, dotsOf } from "../model.js";
import { hasExpired, ttlLeft } from "./ttl.js";
import { useReading } from "../use-reading.js";

/** The result of the last change. */
export interface Outcome {
  readonly text: string;
  /** Whether the key has changed since. */
  readonly isOvertaken: boolean;
  /** Brings back everything that the change replaced. */
  readonly undo: { readonly name: string; readonly run: () => void } | undefined;
  /** Values that are gone, each with a way to bring it back beside the current ones. */
  readonly lost: readonly { readonly value: RawValue; readonly restore: () => void }[];
  readonly dismiss: () => void;
}

export interface EditedKey {
  readonly editing: Editing;
  readonly task: Task;
  readonly outcome: Outcome | undefined;
  /** Why the key was read from one server alone. */
  readonly weakened: string | undefined;
  readonly error: string | undefined;
  /** Why the user may not change it, as a sentence. */
  readonly whyNot: string | undefined;
  /**
   * Writes, and then shows what came of it.
   *
   * @param text what was done, as a sentence
   */
  readonly act: (
    write: (seen: Reading) => Promise<Written>,
    text: string,
    details?: {
      /** The draft that this write stores. Text typed since then stays in the field. */
      readonly draft?: Draft | undefined;
      /** How many values the key has if no other client wrote since: one if left out. */
      readonly valuesLeft?: number;
      /** Whether to write in place of the latest state, instead of the one that is shown. */
      readonly isLatest?: boolean;
    },
  ) => void;
  /** Takes what the reader typed, and drops the last error. */
  readonly edit: Editing["hold"];
  /** Continues with the latest state, and merges the draft with it. Writes nothing. */
  readonly load: () => void;
  /**
   * Adds to a counter. To undo that, subtract: writing the former number would drop what others
   * added.
   */
  readonly add: (amount: number) => void;
}

const NOTHING_TO_UNDO = { written: [], replaced: [], isUndoable: false, isUndo: false };

/** @param refreshOthers shows a write elsewhere as well */
export function useKey(key: string, refreshOthers: () => Promise<unknown>): EditedKey {
  const [{ reading, weakened, error }, refresh] = useReading(key);
  const me = useMe();
  const editing = useEditing(`keys/${key}`, reading);
  const task = useTask();
  const [last, setLast] = useLastChange(key);
  const settle = async (written?: Draft): Promise<Reading | undefined> => {
    const [after] = await Promise.all([refresh(), refreshOthers()]);
    editing.renew(after.reading, written);
    return after.reading;
  };
  const undo = ({ replaced, written, context, isUndo }: LastChange) =>
    task.run(async () => {
      const dots: (string | null)[] = [];
      // All writes use the same context, so the values come back as siblings.
      const writes = replaced.map((value) => ({ key, value, context, ttl: ttlLeft(value) }));
      for (const write of writes) dots.push((await update(write)).dot);
      const after = await settle();
      const restored = after?.versions.filter(({ dot }) => dots.includes(dot)) ?? [];
      setLast({
        text: isUndo ? "Your change is there again." : "Undone.",
        dots: dotsOf(after),
        written: restored,
        replaced: written.map(former),
        isUndoable: written.length > 0 && restored.length === after?.versions.length,
        isUndo: !isUndo,
        context: after?.context ?? NOTHING_SEEN,
      });
    });
  const bringBack = (value: Former) =>
    task.run(async () => {
      await update({ key, value, context: NOTHING_SEEN, ttl: ttlLeft(value) });
      await settle();
    });
  const describe = (last: LastChange, reading: Reading): Outcome | undefined => {
    const { text, replaced, written, isUndo } = last;
    const isOvertaken = last.dots !== dotsOf(reading);
    const isUndoable = !isOvertaken && last.isUndoable && !replaced.some(hasExpired);
    const gone = written.filter((version) => classifyVersion(version, reading) === "superseded");
    const lost = isUndoable ? [] : missingIn(reading, [...gone.map(former), ...replaced]);
    if (lost.length === 0 && (isOvertaken || text === "")) return undefined;
    const beside = reading.versions.length === 0 ? "" : " beside the current one, as a conflict";
    const offer = `You can bring it back${beside}.`;
    return {
      text: !isOvertaken
        ? text
        : gone.length > 0
          ? `Your value is no longer there. ${offer}`
          : `Your change replaced a value of this key. ${offer}`,
      isOvertaken,
      undo: isUndoable ? { name: isUndo ? "Redo" : "Undo", run: () => undo(last) } : undefined,
      lost: lost.map((value) => ({ value, restore: () => bringBack(value) })),
      dismiss: () => setLast(undefined),
    };
  };
  const { news, draft, release } = editing;
  useEffect(() => {
    // A write of unknown outcome has arrived after all, before its request failed or later.
    if (last?.text === "" && news !== undefined && hasText(news, draft)) release();
  }, [dotsOf(news), last]);
  return {
    editing,
    task,
    outcome: last && reading && describe(last, reading),
    weakened,
    error,
    whyNot: whyNotWrite(me, key),
    edit(change) {
      task.clear();
      editing.hold(change);
    },
    load: () => task.run(async () => editing.load()),
    act(write, text, { draft, valuesLeft = 1, isLatest = false } = {}) {
      const shown = editing.reading;
      if (shown === undefined) return;
      task.run(async () => {
        // Read again, because a key that changes often may be newer than the notice shows.
        const seen = (isLatest ? (await refresh()).reading : undefined) ?? shown;
        const replaced = seen.versions.map(former);
        const { context, dot } = await write(seen).catch((error: unknown) => {
          if (error instanceof ApiError && error.applied === "unknown") {
            const { context } = seen;
            setLast({ ...NOTHING_TO_UNDO, text: "", dots: dotsOf(seen), replaced, context });
          }
          throw error;
        });
        const after = await settle(draft);
        const isMore = (after?.versions.length ?? 0) > valuesLeft;
        // Offer no undo if another client wrote too: the earlier values are then outdated.
        const isReplaced =
          after !== undefined &&
          !isMore &&
          seen.versions.length > 0 &&
          seen.versions.every((version) => classifyVersion(version, after) !== "live");
        setLast({
          text: !isMore
            ? text
            : valuesLeft === 0
              ? "Another client changed the key meanwhile. Only what you had seen is deleted."
              : `${text} Values that you had not seen are kept.`,
          dots: dotsOf(after),
          written: after?.versions.filter((version) => version.dot === dot) ?? [],
          replaced,
          isUndoable: isReplaced,
          isUndo: false,
          context,
        });
      });
    },
    add: (amount) =>
      task.run(async () => {
        const { context } = await add(key, amount);
        const text = amount < 0 ? `Subtracted ${-amount}.` : `Added ${amount}.`;
        setLast({ ...NOTHING_TO_UNDO, text, dots: dotsOf(await settle()), context });
      }),
  };
}

const LOST_MAX = 4;

/** Whether one of the values equals the typed text. */
function hasText({ versions }: Reading, draft: Draft | undefined): boolean {
  try {
    const text = draft && bytesOf(parseDraft(draft));
    return versions.some(({ value }) => bytesOf(value) === text);
  } catch {
    // The draft is not a valid value yet.
    return false;
  }
}

/** Those of the values that a key does not have and that have not expired, each once. */
function missingIn({ versions }: Reading, values: readonly Former[]): readonly Former[] {
  const unexpired = values.filter((value) => !hasExpired(value));
  const missing = new Map(unexpired.map((value) => [bytesOf(value), value]));
  for (const { value } of versions) missing.delete(bytesOf(value));
  return [...missing.values()].slice(0, LOST_MAX);
}
