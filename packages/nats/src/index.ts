/**
 * Runs vclock on NATS JetStream: the replicated log of a site, copies of other sites' logs, and
 * requests between workers.
 *
 * @packageDocumentation
 *
 * @example
 * await initSite({ servers: ["nats://localhost:4222"], site: "eu" });
 * const site = await connectSite({ servers: ["nats://localhost:4222"], site: "eu" });
 */
export type { NatsOptions } from "./connection.js";
export * from "./errors.js";
export type { CopyHealth, LogHealth, ReplicaHealth, SiteHealth } from "./health.js";
export {
  initSite,
  type InitOptions,
  type InitReport,
  type InitStep,
  type OtherSite,
} from "./init.js";
export type { Description, Range } from "./names.js";
export type { Answer, RequestOptions, Requests, Serving } from "./requests.js";
export type { Retention } from "./retention.js";
export type { Snapshot, Snapshots } from "./snapshots.js";
export { connectSite, type Site, type SiteOptions } from "./site.js";
export type { Log, LogOptions } from "./log-options.js";
export type { SiteLog } from "./site-log.js";
export type { Unchecked, Warning } from "./warnings.js";
