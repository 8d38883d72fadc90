/**
 * Syncs devices until nothing changes any more. One exchange is not enough: a device can react to
 * what arrives, as when it starts to follow a new space, or rescues a record.
 */
import type { Client } from "@vclock/sdk";
import { DevError } from "../errors.js";
import type { Device } from "./device.js";
import { checkTimer } from "./timers.js";

/** The second gives listeners the time to react to what the first has brought. */
const QUIET_ROUNDS = 2;
const ROUNDS_MAX = 100;
/** A device counts as stuck if two checks in a row find it at the quota, and nothing has moved. */
const QUOTA_CHECK_MS = 500;

export async function settle(devices: readonly Device[], backend: Client): Promise<void> {
  await checkTimer(setImmediate);
  let before: string | undefined;
  let quiet = 0;
  for (let round = 0; round < ROUNDS_MAX; round++) {
    await Promise.all(devices.map(exchangeUnlessStuck));
    // The clock of any read tells whether the server has applied something.
    const { context } = await backend.read("any");
    const online = devices.filter(({ isOnline }) => isOnline);
    const now = [context.toToken(), ...online.map(({ state }) => state)].join();
    quiet = now === before ? quiet + 1 : 0;
    if (quiet === QUIET_ROUNDS) return;
    before = now;
  }
  const message = `The data still changes after ${ROUNDS_MAX} rounds of syncing. Check for a listener that writes after each change`;
  throw new DevError("VC_DEV_STUCK", message);
}

function exchangeUnlessStuck(device: Device): Promise<void> {
  let timer: ReturnType<typeof setInterval> | undefined;
  const stuck = new Promise<never>((_, fail) => {
    let before: string | undefined;
    timer = setInterval(() => {
      const now = device.waitsAtQuota ? device.state : undefined;
      if (now !== undefined && now === before) fail(atQuota(device));
      before = now;
    }, QUOTA_CHECK_MS);
  });
  return Promise.race([device.exchange(), stuck]).finally(() => clearInterval(timer));
}

function atQuota({ user }: Device): DevError {
  const message = `A device of ${user} waits for room in the quota. Delete some of the user's data, or raise storageBytes`;
  return new DevError("VC_DEV_STUCK", message);
}
