/**
 * The parts of the foundation that only some layers need: files, presence and text. Each is made
 * when a layer first asks for it. They are functions, and no members of `Foundation`, so that a
 * bundler can leave them out of an app without these layers.
 */
import { Channel } from "../sync/channel.js";
import type { Foundation, Housekeeping } from "./api.js";
import type { RequestChannel } from "./channel.js";
import type { DeviceFoundation } from "./device-foundation.js";
import { DeviceFileQueue } from "./file-queue.js";
import type { FileQueue } from "./files.js";
import { Housekeeper } from "./housekeeper.js";

/** The copy's one request channel. */
export function getChannel(foundation: Foundation): RequestChannel {
  const { engine } = foundation as DeviceFoundation;
  if (engine.channel === undefined) {
    const { options, platform, database, closed } = engine;
    engine.channel = new Channel({ ...options, openedAt: undefined }, platform, engine);
    if (database.outdated || closed.aborted) void engine.channel.close(database.outdated);
  }
  return engine.channel;
}

/** The copy's one queue of uploads and deletes. */
export function getFileQueue(foundation: Foundation): FileQueue {
  const device = foundation as DeviceFoundation;
  const step: DeviceFoundation["step"] = (...args) => device.step(...args);
  device.fileQueue ??= new DeviceFileQueue(device.engine, device.generation, step);
  return device.fileQueue;
}

/**
 * Runs a job that no user has asked for, such as a snapshot. It must build only on confirmed
 * versions. It is never stored, so it ends with the tab. The copy's `synced` waits for it.
 */
export function housekeep(
  foundation: Foundation,
  job: (housekeeping: Housekeeping) => Promise<void>,
): Promise<void> {
  const device = foundation as DeviceFoundation;
  device.housekeeper ??= new Housekeeper(device.engine, getChannel(foundation));
  return device.housekeeper.run(job);
}
