/** Whether a log takes batches. It says so in its metadata, which NATS 2.9 does not have. */
import type { StreamConfig } from "@nats-io/jetstream";
import type { Nats } from "./connection.js";

const SETTING = "vclock.batches";
/** Larger batches save nothing more. */
const BYTES_MAX = 256 * 1024;
/** For the headers of a message, and the beginning of an entry. */
const HEADERS_BYTES = 1_024;

export function takesBatches({ metadata }: StreamConfig): boolean {
  return metadata?.[SETTING] === "on";
}

/** The part of a stream's configuration that switches batches on or off. */
export function withBatches(isOn: boolean, config?: StreamConfig): Partial<StreamConfig> {
  return { metadata: { ...config?.metadata, [SETTING]: isOn ? "on" : "off" } };
}

/** The largest batch that a log takes; 0 if it takes none. */
export function batchBytesMax({ connection }: Nats, config: StreamConfig): number {
  const room = (connection.info?.max_payload ?? 0) - HEADERS_BYTES;
  return takesBatches(config) ? Math.max(0, Math.min(BYTES_MAX, room)) : 0;
}
