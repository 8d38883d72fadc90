/** Which server has which version of a key. */
import type { Version } from "../api/types.js";
import { Head } from "../ui/controls.js";
import { ServerName, serverOf } from "../ui/hosts.js";
import { showShort } from "../values/show.js";
import { allVersions, classifyVersion, type Held, isSplit, type Standing } from "./model.js";

const STANDINGS: Readonly<Record<Standing, string>> = {
  live: "has\u00A0it",
  superseded: "superseded",
  missing: "not there yet",
  unknown: "?",
};

export function HeldTable({ held }: { held: readonly Held[] }) {
  const versions = allVersions(held);
  const others = versions.filter(({ countedBy }) => countedBy === undefined);
  if (held.length === 0) return <p class="faint">Reading…</p>;
  if (versions.length === 0) return <p class="faint">No server has a value.</p>;
  return (
    <div class="stack">
      <div class="scroll-x" tabIndex={0} role="region" aria-label="What each server holds">
        <table>
          <Head texts={["update", "value", ...held.map(({ server }) => server)]} />
          <tbody>
            {others.length < versions.length ? <CounterRow held={held} /> : null}
            {others.map((version) => (
              <HeldRow key={version.dot} {...{ version, held }} />
            ))}
          </tbody>
        </table>
      </div>
      {isSplit(held) ? (
        <p class="note warn">
          The servers differ: updates are still in flight, or a partition blocks them.
        </p>
      ) : (
        <p class="small faint">All reachable servers hold the same values.</p>
      )}
    </div>
  );
}

/** While increments are in flight, the servers have different numbers. */
function CounterRow({ held }: { held: readonly Held[] }) {
  const numbers = held.map(({ reading }) => {
    const counter = reading?.versions.find(({ countedBy }) => countedBy);
    return counter && showShort(counter.value, 32);
  });
  return (
    <tr>
      <th scope="row">counter</th>
      <td class="mono">{[...new Set(numbers.filter(Boolean))].join(" or ")}</td>
      {held.map(({ server, reading }, i) => (
        <td key={server} class={numbers[i] ? "mono" : "faint"}>
          {numbers[i] ?? (reading ? "none" : STANDINGS.unknown)}
        </td>
      ))}
    </tr>
  );
}

function HeldRow({ version, held }: { version: Version; held: readonly Held[] }) {
  return (
    <tr>
      <th scope="row" title={version.dot}>
        <ServerName name={serverOf(version.node)} />
        <span class="mono">:{version.counter}</span>
      </th>
      <td class="mono">{showShort(version.value, 32)}</td>
      {held.map((each) => {
        const standing = classifyVersion(version, each.reading);
        return (
          <td key={each.server} class={standing === "live" ? "" : "faint"}>
            {STANDINGS[standing]}
          </td>
        );
      })}
    </tr>
  );
}
