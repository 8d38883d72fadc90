/** Which server has which version of a key. */
import type { Version } from "../api/types.js";
import { Head } from "../ui/controls.js";
import { ServerName, serverOf } from "../ui/hosts.js";
import { showShort } from "../values/show.js";
import { allVersions, type Held, isSplit, type Standing, standingOf } from "./model.js";

const STANDINGS: Readonly<Record<Standing, string>> = {
  live: "has\u00A0it",
  superseded: "superseded",
  missing: "not there yet",
  unknown: "?",
};

export function HeldTable({ held }: { held: readonly Held[] }) {
  const versions = allVersions(held);
  const isCounter = versions.some(({ countedBy }) => countedBy);
  if (held.length === 0) return <p class="faint">Reading…</p>;
  if (versions.length === 0) return <p class="faint">No server has a value.</p>;
  return (
    <div class="stack">
      <div class="scroll-x" tabIndex={0} role="region" aria-label="What each server holds">
        <table>
          <Head texts={["update", "value", ...held.map(({ server }) => server)]} />
          <tbody>
            {isCounter ? <CounterRow held={held} /> : null}
            {versions
              .filter(({ countedBy }) => countedBy === undefined)
              .map((version) => (
                <HeldRow key={version.dot} {...{ version, held }} />
              ))}
          </tbody>
        </table>
      </div>
      {isSplit(held) ? (
        <p class="note warn">
          The servers differ now: updates are still on their way, or cannot get through.
        </p>
      ) : (
        <p class="small faint">All servers that answer hold the same values.</p>
      )}
    </div>
  );
}

/** While additions are on their way, the servers have different numbers. */
function CounterRow({ held }: { held: readonly Held[] }) {
  return (
    <tr>
      <th scope="row" colSpan={2}>
        counter
      </th>
      {held.map(({ server, reading }) => {
        const counter = reading?.versions.find(({ countedBy }) => countedBy);
        return (
          <td key={server} class={counter ? "mono" : "faint"}>
            {counter ? showShort(counter.value, 32) : reading ? "none" : STANDINGS.unknown}
          </td>
        );
      })}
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
        const standing = standingOf(version, each.reading);
        return (
          <td key={each.server} class={standing === "live" ? "" : "faint"}>
            {STANDINGS[standing]}
          </td>
        );
      })}
    </tr>
  );
}
