/** A card for each server: how it is, and its updates in the last minute. */
import type { ComponentChildren } from "preact";
import { useCluster } from "../api/live.js";
import type { Member, ServerStatus } from "../api/types.js";
import { hostClass, PageLink, ServerName } from "../ui/hosts.js";
import { knownOf, type State, stateOf } from "./model.js";
import { RateChart, rateText, topOf } from "./rate-chart.js";
import type { RateMeter } from "./rates.js";

interface Props {
  readonly rates: RateMeter;
  /** What is known of a server. */
  readonly facts: (member: Member) => ComponentChildren;
}

export function ServerCards(props: Props) {
  const { members } = useCluster();
  // All charts have the same scale, so that servers can be compared.
  const top = topOf(members.flatMap(({ name }) => props.rates.history(name)));
  return (
    <div class="servers">
      {members.map((member) => (
        <ServerCard key={member.name} {...props} member={member} top={top} />
      ))}
    </div>
  );
}

function ServerCard({ rates, facts, member, top }: Props & { member: Member; top: number }) {
  const cluster = useCluster();
  const { name, status, isSelf, page } = member;
  const known = knownOf(cluster, member);
  return (
    <section class={`card server-card ${hostClass(cluster, name)}`} aria-label={name}>
      <ServerHeader name={name} state={stateOf(cluster, member)} />
      {facts(member)}
      <dl>
        <dt>updates per second</dt>
        <dd>{known === undefined ? "?" : rateText(rates.of(name))}</dd>
      </dl>
      <RateChart name={name} rates={rates.history(name)} nowMs={cluster.atMs} top={top} />
      <p class="small faint">
        {isSelf ? (
          "It serves this dashboard."
        ) : status === undefined || page === undefined ? (
          known && `It has no dashboard. This is its state as seen by ${cluster.self}.`
        ) : (
          <PageLink page={page} text="Its dashboard" />
        )}
      </p>
    </section>
  );
}

export function ServerHeader({ name, state }: { name: string; state: State }) {
  return (
    <header>
      <h2>
        <ServerName name={name} />
      </h2>
      <span class={`badge ${state.tone}`}>{state.text}</span>
    </header>
  );
}

export function KeyCounts({ status: { keys, conflicts } }: { status: ServerStatus }) {
  return (
    <>
      <dt>keys</dt>
      <dd>{keys.toLocaleString("en")}</dd>
      <dt>in conflict</dt>
      <dd>{conflicts.toLocaleString("en")}</dd>
    </>
  );
}
