/**
 * What the user has typed and not written, by where they typed it. It outlives the form, and lasts
 * until it is written or discarded, another user signs in, or the page is closed.
 */
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { onOtherUser } from "../../api/session.js";

interface Draft {
  readonly text: string;
}

interface Typed {
  /** `undefined` until the user types. An entry without a draft is dropped when its form closes. */
  readonly draft: Draft | undefined;
  /** Has the text while the reader merges it with others, and has not chosen yet. */
  readonly merging?: { readonly own: { readonly draft: Draft } | undefined } | undefined;
}

function findDraft({ draft, merging }: Typed): Draft | undefined {
  return draft ?? merging?.own?.draft;
}

/** Beyond this, the oldest is forgotten. */
const TYPED_MAX = 200;

const typed = new Map<string, Typed>();
const listeners = new Set<() => void>();

onOtherUser(() => typed.clear());

/** Makes the browser ask for confirmation before it closes or reloads the page. */
function ask(event: BeforeUnloadEvent): void {
  event.preventDefault();
}

function set(place: string, value: Typed | undefined): void {
  typed.delete(place);
  if (value !== undefined) typed.set(place, value);
  const [oldest] = typed.keys();
  if (typed.size > TYPED_MAX && oldest !== undefined) typed.delete(oldest);
  const isAny = [...typed.values()].some((typed) => (findDraft(typed)?.text ?? "") !== "");
  // Listen only while there is a draft: this listener turns off the back/forward cache of some
  // browsers.
  if (isAny) globalThis.addEventListener("beforeunload", ask);
  else globalThis.removeEventListener("beforeunload", ask);
  for (const listener of listeners) listener();
}

/** The places that have an unwritten draft. Renders again when that set changes. */
export function useTypedPlaces(): ReadonlySet<string> {
  const read = () =>
    JSON.stringify([...typed].flatMap(([place, value]) => (findDraft(value) ? [place] : [])));
  // Kept as one string, which stays equal while the user types, so that nothing is rendered again.
  const [places, setPlaces] = useState(read);
  useListener(() => setPlaces(read()));
  return new Set(JSON.parse(places) as string[]);
}

function useListener(listener: () => void): void {
  useLayoutEffect(() => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  }, []);
}

/** @returns what was typed at a place, and a way to change it */
export function useTyped<T extends Typed>(
  place: string,
): readonly [T | undefined, (change: (now: T | undefined) => T | undefined) => void] {
  const [, redraw] = useState({});
  const now = () => typed.get(place) as T | undefined;
  useListener(() => redraw({}));
  useEffect(
    () => () => {
      const left = now();
      if (left !== undefined && findDraft(left) === undefined) set(place, undefined);
    },
    [place],
  );
  return [now(), (change) => set(place, change(now()))];
}
