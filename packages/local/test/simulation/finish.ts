/** The second half of a run: the faults end, and the devices must make progress (SPEC.md P-14). */
import { packValue, ValueTag, type Version } from "@vclock/protocol";
import { isWithin } from "@vclock/protocol/internal";
import { VclockError } from "@vclock/sdk";
import type { Device } from "./device.js";
import { type Edge, tokenOf } from "./edge.js";
import { COUNTERS, fail, KEYS, TTL_MS, type View } from "./history.js";
import type { Tab } from "./tab.js";
import type { World } from "./world.js";

/** Enough for slow links, and for servers that a device takes for another cluster's. */
const DRAIN_MS = 300_000;

export async function finish(world: World, edge: Edge, devices: readonly Device[]): Promise<void> {
  const { servers, history } = world;
  world.isRough = false;
  servers.repair();
  edge.outages?.down.clear();
  for (const device of devices) {
    [device.link.state, device.token] = ["up", tokenOf(device.user)];
    for (const tab of device.tabs) {
      tab.endEdits();
      tab.engine.lead(true);
    }
  }
  // A device that is still full sends its changes, too.
  await drain(world, edge, devices);
  for (const device of devices) device.isFull = false;
  let resent = 0;
  for (const { tabs } of devices) resent += (await tabs[0]?.resend()) ?? 0;
  if (resent > 0) history.count("resent");
  if (resent > 0) await drain(world, edge, devices);
  // The short TTLs end, by the slowest clock.
  if (history.edits.some(({ ttl }) => ttl === "short")) {
    servers.pass(TTL_MS.short + 15_000);
    await world.run(1_000);
    await drain(world, edge, devices);
  }
  // A server that has just taken a new id has lost its connections.
  servers.repair();
  const view = await readAll(world);
  history.checkEnd(view);
  if (view.shown.length > 0) history.count("values at the end");
  for (const { tabs } of devices) for (const tab of tabs) checkEqual(edge, tab, view);
}

/** Another program changes a key, by default one that no device follows. */
export function writeOther(
  { servers, random }: World,
  server: string,
  isDelete: boolean,
  key = `z/${random.below(2)}`,
): void {
  const write = { id: 1, key, context: undefined, consistency: "one", session: undefined } as const;
  const common = { ...write, timeoutMs: 1_000, returnVersions: false };
  const value = { tag: ValueTag.msgpack, bytes: packValue(1) };
  servers.ask(
    server,
    isDelete ? { type: "delete", ...common } : { type: "update", ...common, value },
    "backend",
    () => {},
  );
}

/**
 * Waits until the `synced` of each tab has ended, and again if a device has sent something
 * meanwhile.
 */
export async function drain(world: World, edge: Edge, devices: readonly Device[]): Promise<void> {
  const tabs = devices.flatMap((device) => device.tabs);
  for (let isLast = false; !isLast;) {
    for (const { engine } of tabs) await engine.database.refresh();
    const pushes = world.history.pushes;
    const waiting = new Set(tabs);
    for (const tab of tabs) {
      const { engine, device } = tab;
      const isDenied = edge.denied.has(device.user) && engine.own.includes("b/");
      void engine
        .synced(undefined)
        .then(
          () =>
            isDenied && fail("synced", `resolves at ${device.user}, although a prefix is denied`),
          (error: unknown) =>
            (error instanceof VclockError && isDenied) || Promise.reject(error as Error),
        )
        .catch((error: unknown) => (world.crash ??= error))
        .finally(() => waiting.delete(tab));
    }
    // Browsers tell a tab what another has stored.
    const refresh = (): void => {
      if (waiting.size === 0) return;
      for (const { engine, device } of waiting)
        if (device.tabs.length > 1) void engine.database.refresh();
      world.servers.repair();
      world.after(1_000, refresh);
    };
    world.after(1_000, refresh);
    const hasEnded = await world.run(DRAIN_MS, () => waiting.size === 0);
    isLast = pushes === world.history.pushes;
    if (hasEnded) continue;
    const [{ device, engine }] = [...waiting] as [Tab];
    fail("stuck", `${device.user}: ${JSON.stringify(engine.monitor.status)}`);
  }
}

export async function readAll(world: World): Promise<View> {
  const { servers, history } = world;
  const found: [string, readonly Version[]][] = [];
  const server = servers.names.find((name) => name !== servers.dead) as string;
  for (const key of [...KEYS, ...COUNTERS]) {
    const read = {
      id: 1,
      key,
      consistency: "quorum",
      session: undefined,
      timeoutMs: 5_000,
    } as const;
    servers.ask(server, { type: "read", ...read }, "backend", (reply) => {
      if (reply.type === "readReply") found.push([key, reply.versions]);
    });
  }
  if (!(await world.run(5_000, () => found.length > KEYS.length)))
    fail("stuck", "a read fails after the servers have healed");
  return history.viewOf(found);
}

function checkEqual(edge: Edge, tab: Tab, ofServers: View): void {
  const { device, engine } = tab;
  const allowed = engine.prefixes.filter(
    (prefix) => prefix === "a/" || !edge.denied.has(device.user),
  );
  tab.look(true);
  const list = ({ shown, total }: View, prefixes: readonly string[]): string => {
    const own = shown.filter(({ made }) => made.ttl !== "short" && isWithin(prefixes, made.key));
    return [...own.map(({ made }) => made.name).sort(), total].join(", ");
  };
  const [has, must] = [list(tab.view, engine.prefixes), list(ofServers, allowed)];
  if (has !== must) fail("divergence", `${device.user} has ${has} instead of ${must}`);
}
