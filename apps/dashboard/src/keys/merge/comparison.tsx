/** Two of the conflicting values side by side, with their differences marked. */
import { useMemo, useState } from "preact/hooks";
import { Select } from "../../ui/controls.js";
import { useScrollable } from "../../ui/scroll.js";
import { compare, type Piece, type Row } from "../../values/compare.js";
import type { Documents } from "../../values/documents.js";
import { Letter, letterOf } from "../letter.js";

type Pair = readonly [number, number];

export function Comparison({ documents: { data } }: { documents: Documents }) {
  const [chosen, choose] = useState<Pair>([0, 1]);
  const pair: Pair = Math.max(...chosen) < data.length ? chosen : [0, 1];
  const rows = useMemo(
    () => compare(data[pair[0]] ?? null, data[pair[1]] ?? null),
    [data, ...pair],
  );
  const scrollable = useScrollable<HTMLOListElement>();
  const isSame = rows.every(({ type }) => type !== "different");
  const field = (name: string, side: 0 | 1) => (
    <Select
      class="input short"
      aria-label={name}
      value={String(pair[side])}
      change={(to) => choose(side === 0 ? [Number(to), pair[1]] : [pair[0], Number(to)])}
    >
      {data.map((_, number) => (
        <option key={number} value={number} disabled={number === pair[1 - side]}>
          {letterOf(number)}
        </option>
      ))}
    </Select>
  );
  return (
    <section class="stack" aria-label="Differences">
      <div class="row">
        <h3>Differences</h3>
        {data.length < 3 ? null : (
          <>
            <span>between</span>
            {field("First value", 0)}
            <span>and</span>
            {field("Second value", 1)}
          </>
        )}
      </div>
      {isSame ? (
        <p class="note">Both look the same. Only their types or line breaks differ.</p>
      ) : (
        <ol class="plain compare" {...scrollable}>
          {rows.map((row, i) => (
            <RowItem key={i} row={row} pair={pair} />
          ))}
        </ol>
      )}
    </section>
  );
}

function RowItem({ row, pair }: { row: Row; pair: Pair }) {
  if (row.type === "skipped") {
    const { count, areSame } = row;
    const lines = count === 1 ? "line" : "lines";
    return (
      <li class="skipped">
        {count} {areSame ? "equal" : "more different"} {lines}
      </li>
    );
  }
  if (row.type === "same") {
    return (
      <li class="same">
        <code>{row.text}</code>
        <code aria-hidden="true">{row.text}</code>
      </li>
    );
  }
  return (
    <li class="different">
      {row.sides.map((pieces, i) => (
        <Side key={i} pieces={pieces} number={pair[i] ?? 0} />
      ))}
    </li>
  );
}

function Side({ pieces, number }: { pieces: readonly Piece[] | undefined; number: number }) {
  if (pieces === undefined) return <span class="none" />;
  return (
    <span class="side">
      <Letter number={number} />
      <code>
        {pieces.map(({ text, isMarked }, i) => (isMarked ? <mark key={i}>{text}</mark> : text))}
      </code>
    </span>
  );
}
