/** The workers of a site, its logs, and how NATS serves them. */
import { type NatsHealth, type Range, rangeText, type WorkerSite } from "@vclock/toolkit/workers";
import { useCluster } from "../api/live.js";
import type { Member } from "../api/types.js";
import { Head } from "../ui/controls.js";
import { CopyButton } from "../ui/copy-button.js";
import { ServerName } from "../ui/hosts.js";
import type { RateMeter } from "./rates.js";
import { KeyCounts, ServerCards } from "./server-card.js";
import { addressFlags, coverIn, endsOf, logState, ownSite, shareFlag } from "./site.js";

export function SiteView({ rates }: { rates: RateMeter }) {
  const cluster = useCluster();
  const site = ownSite(cluster);
  const isNatsUp = cluster.site?.isNatsUp === true;
  // Without NATS, this worker knows of no other.
  const gaps = isNatsUp && cluster.isOld !== true ? coverIn(cluster).gaps : [];
  return (
    <>
      <h2 class="hidden">Site</h2>
      {site === undefined
        ? null
        : gaps.map((gap) => <Missing key={gap.first} {...{ site, gap }} />)}
      <ServerCards
        rates={rates}
        facts={(member) => <Facts member={member} isNatsUp={isNatsUp} />}
      />
      <div class="two">
        <section class="card">
          <h2>Logs</h2>
          {site === undefined ? null : <Logs site={site} />}
        </section>
        <section class="card">
          <h2>NATS</h2>
          <Health isNatsUp={isNatsUp} nats={site?.nats} />
        </section>
      </div>
    </>
  );
}

/** Parts that no worker serves. */
function Missing({ site, gap }: { site: WorkerSite; gap: Range }) {
  const cluster = useCluster();
  const { name, nats, parts } = site;
  const { first, last } = gap;
  const address = nats?.addresses.join(",") ?? "ADDRESS";
  const credentials = nats?.hasCredentials === true ? " --nats-creds FILE" : "";
  const share = shareFlag(gap, parts);
  const command = `vc serve --nats ${address}${credentials} --site ${name} ${share}${addressFlags(cluster, share)}`;
  return (
    <div class="note bad stack" role="alert">
      <p>
        <strong>
          No worker serves {first === last ? "part" : "the parts"} {rangeText(gap)}.
        </strong>{" "}
        Their keys cannot be read or changed.
      </p>
      <p class="small row">
        To start a worker for them: <code>{command}</code>
        <CopyButton text={() => command} of="the command" />
      </p>
      <p class="small">
        If one ran before, <code>vc doctor</code> on its machine knows its port and data folder.
      </p>
    </div>
  );
}

function Facts({ member: { status }, isNatsUp }: { member: Member; isNatsUp: boolean }) {
  const site = status?.site;
  if (status === undefined || site === undefined) {
    const why = isNatsUp ? "No response." : "Without NATS, this worker's state is unknown.";
    return <p class="faint">{why}</p>;
  }
  return (
    <dl>
      <dt>parts</dt>
      <dd>
        {rangeText(site)} of {site.parts}
      </dd>
      <KeyCounts status={status} />
      {site.logs.map((log) => {
        const { text, tone } = logState(log);
        return (
          <>
            <dt>log of {log.name}</dt>
            <dd class={tone}>{text}</dd>
          </>
        );
      })}
    </dl>
  );
}

function Logs({ site }: { site: WorkerSite }) {
  const cluster = useCluster();
  /** The leader of a log, and the others that have it. */
  const serversOf = (name: string) => {
    const log = site.nats?.logs.find((log) => log.name === name);
    return log && log.replicas.length + 1;
  };
  return (
    <div class="stack">
      <table>
        <Head texts={["site"]} numbers={["entries", "NATS servers"]} />
        <tbody>
          {endsOf(cluster).map(({ name, end }) => (
            <tr key={name}>
              <th scope="row">
                <ServerName name={name} />
              </th>
              <td class="number">{end.toLocaleString("en")}</td>
              <td class="number">{serversOf(name) ?? "?"}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p class="small faint">
        Each update is an entry in the log of its site. The log is stored on this number of NATS
        servers.
      </p>
    </div>
  );
}

function Health({ isNatsUp, nats }: { isNatsUp: boolean; nats: NatsHealth | undefined }) {
  if (!isNatsUp) {
    return (
      <p class="note bad" role="alert">
        <strong>NATS does not answer.</strong> Updates fail until it is back. This worker shows its
        local copy of its keys.
      </p>
    );
  }
  if (nats === undefined) return <p class="faint">NATS has not reported its health yet.</p>;
  const { server, addresses, warnings } = nats;
  return (
    <div class="stack">
      <p>
        Version {server?.version ?? "unknown"} at {addresses.join(", ")}
      </p>
      {warnings.map(({ message, hint }) => (
        <p key={message} class="note warn">
          {sentence(message)} {sentence(hint)}
        </p>
      ))}
      {warnings.length === 0 ? <p class="faint small">NATS reports no problems.</p> : null}
    </div>
  );
}

function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}
