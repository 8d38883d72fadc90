import type { NodeId } from "@vclock/clock";
import type { LogCommand, SiteConfig } from "./io.js";
import type { Core } from "../state/core.js";

/**
 * Shared by all parts of a worker. Its `config` is that of a cluster of one: what others write
 * comes from logs, not from members.
 */
export interface SiteCore extends Core {
  readonly site: SiteConfig;
  /**
   * By log, up to which operation of this site its writers had everything when they wrote the
   * newest entry here.
   */
  readonly heard: Map<NodeId, number>;
  /** What the current step asks of the logs. */
  commands: LogCommand[];
}
