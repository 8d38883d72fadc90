/**
 * Asks the workers of a site, and the server that leads its log, for their wall clocks.
 *
 * @see SPEC.md S-8
 */
import type { Nats } from "./connection.js";
import { clockSubject, streamOf } from "./names.js";

/** Takes a time in milliseconds since 1970, and the id of its worker; `undefined` for NATS. */
type Hear = (timeMs: number, worker: string | undefined) => void;

/** How long to wait for the replies of workers. */
const REPLIES_MS = 1_000;

/**
 * Replies to the other workers from now on.
 * @param onAsked takes the id of each worker that asks
 * @returns a function that asks for all clocks once. It never rejects
 */
export function compareClocks(
  nats: Nats,
  site: string,
  id: string,
  onAsked: ((worker: string) => void) | undefined,
): (hear: Hear) => Promise<void> {
  const { connection, manager } = nats;
  const subject = clockSubject(site);
  connection.subscribe(subject, {
    callback: (error, question) => {
      if (error !== null || !question.reply) return;
      connection.publish(question.reply, JSON.stringify({ id, timeMs: Date.now() }));
      // Workers of earlier releases ask without their id.
      const asker = question.string();
      if (asker !== "" && asker !== id) onAsked?.(asker);
    },
  });
  const askLog = async (hear: Hear): Promise<void> => {
    const { ts } = await manager.streams.info(streamOf(site));
    if (ts) hear(Date.parse(ts), undefined);
  };
  const askWorkers = async (hear: Hear): Promise<void> => {
    for await (const reply of await connection.requestMany(subject, id, { maxWait: REPLIES_MS })) {
      const { id: worker, timeMs } = reply.json<{ id?: unknown; timeMs?: unknown }>();
      if (typeof worker === "string" && worker !== id && Number.isSafeInteger(timeMs))
        hear(timeMs as number, worker);
    }
  };
  return async (hear) => void (await Promise.allSettled([askLog(hear), askWorkers(hear)]));
}
