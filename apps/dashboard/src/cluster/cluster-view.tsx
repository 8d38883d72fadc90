/** The servers, their clocks side by side, and the connections between them. */
import { count } from "@vclock/toolkit/text";
import { useCluster } from "../api/live.js";
import type { Clock, Member } from "../api/types.js";
import { Head } from "../ui/controls.js";
import {
  hostClass,
  nodeNames,
  PageLink,
  ServerName,
  serverNames,
  serverOf,
  ShortName,
} from "../ui/hosts.js";
import { type ClockTable, clockTable, isHidden, knownOf, lagOf, connectionsOf } from "./model.js";
import type { RateMeter } from "./rates.js";
import { KeyCounts, ServerCards } from "./server-card.js";
import { ServerMap } from "./server-map.js";
import { SiteView } from "./site-view.js";

export function ClusterView({ rates }: { rates: RateMeter }) {
  const cluster = useCluster();
  if (isHidden(cluster)) return <Names members={cluster.members} />;
  if (cluster.site !== undefined) return <SiteView rates={rates} />;
  const table = clockTable(cluster);
  return (
    <>
      <h2 class="hidden">Cluster</h2>
      <ServerCards rates={rates} facts={(member) => <Facts member={member} table={table} />} />
      <div class="two">
        <section class="card">
          <h2>Connections</h2>
          <Connections />
        </section>
        <section class="card">
          <h2>Clocks, side by side</h2>
          <Clocks table={table} />
        </section>
      </div>
    </>
  );
}

/** Only the servers' names, for a user who may not see their status. */
function Names({ members }: { members: readonly Member[] }) {
  return (
    <section class="card">
      <h2>Servers</h2>
      <div class="stack">
        <p class="note">
          You have no permission to see the status of the servers. An administrator can give you the
          permission <code>monitor</code>.
        </p>
        <ul class="plain stack">
          {members.map(({ name, page }) => (
            <li key={name} class="row">
              <ServerName name={name} />
              {page === undefined ? (
                <span class="small faint">It serves this dashboard.</span>
              ) : (
                <PageLink page={page} text="Its dashboard" />
              )}
            </li>
          ))}
        </ul>
      </div>
    </section>
  );
}

function Connections() {
  const cluster = useCluster();
  const connections = connectionsOf(cluster);
  const { isOld } = cluster;
  const missing = connections.filter(({ isUp }) => !isUp).map(({ a, b }) => `${a} and ${b}`);
  return (
    <div class={isOld === true ? "stack old" : "stack"}>
      <ServerMap connections={connections} />
      <p class={missing.length === 0 || isOld === true ? "faint small" : "note warn"} role="status">
        {isOld === true
          ? "These are the last known connections."
          : missing.length === 0
            ? "All servers are connected."
            : `Not connected: ${missing.join("; ")}.`}
      </p>
    </div>
  );
}

function Facts({ member, table }: { member: Member; table: ClockTable }) {
  const known = knownOf(useCluster(), member);
  if (known === undefined) {
    return (
      <p class="faint">
        No response. The table below shows what the other servers received from it.
      </p>
    );
  }
  const lag = lagOf(known.clock, table.newest);
  return (
    <dl>
      <dt>id</dt>
      <dd class="mono">{known.node}</dd>
      {member.status === undefined ? null : <KeyCounts status={member.status} />}
      <dt>lag</dt>
      <dd>{lag === 0 ? "none" : `${count(lag, "update")} behind`}</dd>
    </dl>
  );
}

function Clocks({ table: { nodes, newest } }: { table: ClockTable }) {
  const cluster = useCluster();
  if (nodes.length === 0) {
    return <p class="faint">All clocks are empty: no update has been written yet.</p>;
  }
  const servers = serverNames(cluster);
  const ids = nodeNames(cluster, nodes);
  const headings = cluster.members.map(({ name }) => (
    <>
      at <ShortName name={name} short={servers.get(name)} />
    </>
  ));
  return (
    <div class="stack">
      <div class="scroll-x" tabIndex={0} role="region" aria-label="Clocks of all servers">
        <table class="clocks">
          <Head texts={["updates of"]} numbers={headings} />
          <tbody>
            {nodes.map((node) => (
              <tr key={node}>
                <th scope="row" title={node}>
                  <span class={`server ${hostClass(cluster, serverOf(node))}`}>
                    {ids.get(node)}
                  </span>
                </th>
                {cluster.members.map((member) => (
                  <ClockCell key={member.name} {...{ member, node, newest }} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p class="small faint">
        Each column is the version vector of a server: how many updates of each server it has.
        Servers with equal columns have the same updates.
      </p>
    </div>
  );
}

function ClockCell({ member, node, newest }: { member: Member; node: string; newest: Clock }) {
  const known = knownOf(useCluster(), member);
  if (known === undefined) return <td class="number faint">?</td>;
  const counter = known.clock[node] ?? 0;
  const lag = (newest[node] ?? 0) - counter;
  if (lag === 0) return <td class="number">{counter.toLocaleString("en")}</td>;
  return (
    <td class="number behind">
      {counter.toLocaleString("en")} <span class="small">(−{lag})</span>
    </td>
  );
}
