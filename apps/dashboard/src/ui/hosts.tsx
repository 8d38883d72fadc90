/** Servers by colour and name. A server has the same colour in every view. */
import { Fragment } from "preact";
import { useCluster } from "../api/live.js";
import type { Cluster } from "../api/types.js";
import { useSession } from "../user/me.js";
import { shortNames } from "./short-names.js";

const COLOURS = 10;

/**
 * `h0` … `h9`, by the server's place among the members. Sites have colours, too, from the last one
 * on.
 */
export function hostClass({ members }: Cluster, server: string): string {
  const at = members.findIndex(({ name }) => name === server);
  if (at >= 0) return `h${at % COLOURS}`;
  const sites = members.find(({ isSelf }) => isSelf)?.status?.site?.logs ?? [];
  const site = sites.findIndex(({ name }) => name === server);
  return site < 0 ? "" : `h${COLOURS - 1 - (site % COLOURS)}`;
}

/** The server of a node id: `s1` of `s1~k3q9x7…`. */
export function serverOf(node: string): string {
  const end = node.lastIndexOf("~");
  return end > 0 ? node.slice(0, end) : node;
}

/**
 * A dot in short: `s1:84` of `s1~k3q9x7…:84`, or `s1~k3q9:84` beside a dot of another id of that
 * server.
 */
export function shortDot(dot: string, others: readonly string[] = []): string {
  const end = dot.lastIndexOf(":");
  const nodes = others.map((other) => other.slice(0, other.lastIndexOf(":")));
  return `${shortNode(dot.slice(0, end), nodes)}${dot.slice(end)}`;
}

/** A node id in short: `s1~k3q9`, or the server alone where it has no other id. */
export function shortNode(node: string, others: readonly string[] = []): string {
  const server = serverOf(node);
  const isAlone = others.every((other) => other === node || serverOf(other) !== server);
  return isAlone ? server : node.slice(0, server.length + 5);
}

/** How long a name may be in a table or a drawing. */
const NAME_MAX = 14;

/** As much of the servers' names as a table or a drawing has room for, by name. */
export function serverNames(
  { members }: Cluster,
  others: readonly string[] = [],
): ReadonlyMap<string, string> {
  return shortNames([...members.map(({ name }) => name), ...others], NAME_MAX);
}

/** The same for node ids. */
export function nodeNames(cluster: Cluster, nodes: readonly string[]): ReadonlyMap<string, string> {
  const servers = serverNames(cluster, nodes.map(serverOf));
  return new Map(
    nodes.map((node) => {
      const server = serverOf(node);
      return [node, `${servers.get(server)}${shortNode(node, nodes).slice(server.length)}`];
    }),
  );
}

export function ServerName({ name }: { name: string }) {
  return <span class={`server ${hostClass(useCluster(), name)}`}>{name}</span>;
}

/** `s1, s2 and s3` */
export function ServerNames({ names }: { names: readonly string[] }) {
  return names.map((name, i) => (
    <Fragment key={name}>
      {i === 0 ? "" : i === names.length - 1 ? " and " : ", "}
      <ServerName name={name} />
    </Fragment>
  ));
}

/** A name that may be shortened. Screen readers and the pointer get the whole one. */
export function ShortName({ name, short = name }: { name: string; short: string | undefined }) {
  if (short === name) return <>{name}</>;
  return (
    <span title={name}>
      <span aria-hidden="true">{short}</span>
      <span class="hidden">{name}</span>
    </span>
  );
}

/**
 * A link to the page of another server. The browser keeps a token for one server's page only, so
 * the other one asks again.
 */
export function PageLink({ page, text }: { page: string; text: string }) {
  const { token } = useSession();
  return (
    <span class="small">
      <a href={page}>{text}</a>
      {token === undefined ? null : " (asks for your token again)"}
    </span>
  );
}
