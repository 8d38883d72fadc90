/** The cases of the benchmark `year` in which a device downloads spaces. */
import { longestTaskOf } from "../browser/tab.js";
import { alone, compared } from "../results/rows.js";
import { medianOf } from "../statistics.js";
import type { Project } from "./inspections.js";
import { type Case, type Figures, type Scene, type Side, withCpu } from "./scene.js";

/** A download counts as begun when the link has carried so much for each of its records. */
const BEGUN_BYTES_PER_RECORD = 10;

export const firstSync: Case = async (scene) => {
  const [whole, single] = await scene.compare(
    await newDevice(scene, "whole", scene.allProjects),
    await newDevice(scene, "single", [scene.firm.projects.open]),
  );
  const title = "a new device shows the open space, ms";
  return [
    compared(title, whole("shown"), "only that space", single("shown")),
    alone("the whole first sync, ms", medianOf(whole("ms"))),
    alone("the whole first sync, CPU ms", medianOf(whole("cpuMs"))),
    alone("longest task of the first sync, ms", longestTaskOf(whole("task"))),
  ];
};

export const arrival: Case = async (scene) => {
  const { firm, device, run } = scene;
  const { open, large } = firm.projects;
  const { id } = open.findings[0] ?? { id: "" };
  const timeToArrive = async (title: string): Promise<number> => {
    await device.tab.call("expectTitle", open.prefix, id, title);
    const startMs = performance.timeOrigin + performance.now();
    await firm.retitle(open, id, title);
    return (await device.tab.call("arrival")) - startMs;
  };
  await firm.fill(large);
  const measure = async (name: string): Promise<Figures> => {
    const account = await firm.addAccount([open]);
    await scene.reopen({ name: `arrival-${name}`, account, spaces: 1 });
    const idle = await timeToArrive(`idle in ${name}`);
    const begun = device.link.bytes.toClient + BEGUN_BYTES_PER_RECORD * large.findings.length;
    await firm.admit(account, large);
    await run.workspace.until("the download", async () => device.link.bytes.toClient >= begun);
    const busy = await device.tab.step("arrival", () => timeToArrive(`busy in ${name}`));
    await device.tab.call("synced", 2);
    await scene.discard();
    return { idle, busy };
  };
  const [ours] = await scene.compare({ title: "arrival", measure });
  const title = "another user's edit arrives while a large space downloads, ms";
  return [compared(title, ours("busy"), "no download", ours("idle"))];
};

export const reload: Case = async (scene) => {
  const { firm, device, run, allProjects } = scene;
  const account = await firm.addAccount(allProjects);
  const downloadKB = async (name: string): Promise<number> => {
    const before = device.link.bytes.toClient;
    await scene.show(name, account);
    await device.tab.call("synced", allProjects.length);
    const bytes = device.link.bytes.toClient - before;
    await scene.discard();
    return bytes / 1_000;
  };
  const wholeKB = await downloadKB("uninterrupted");
  const measure = async (round: string): Promise<Figures> => {
    const name = `reload-${round}`;
    const half = device.link.bytes.toClient + (wholeKB * 1_000) / 2;
    await device.tab.call("open", name, account);
    await run.workspace.until("half the download", async () => device.link.bytes.toClient >= half);
    const finished = await device.tab.call("currentSpaces");
    await device.tab.reload();
    return { finished, wholeKB, restKB: await downloadKB(name) };
  };
  const [ours] = await scene.compare({ title: "reload", measure });
  const title = "download after a reload halfway through the first sync, KB";
  return [
    compared(title, ours("restKB"), "the whole download", ours("wholeKB")),
    alone("spaces that were finished at that reload", medianOf(ours("finished"))),
  ];
};

async function newDevice(scene: Scene, title: string, projects: readonly Project[]): Promise<Side> {
  const { tab } = scene.device;
  const account = await scene.firm.addAccount(projects);
  const measure = async (name: string): Promise<Figures> => {
    let shown = 0;
    const { ms, cpuMs } = await withCpu(tab, `${title}-first-sync`, async () => {
      shown = await scene.show(`${title}-${name}`, account);
      const restMs = await tab.call("synced", projects.length);
      await tab.untilIdle();
      return shown + restMs;
    });
    const task = await tab.longestTaskMs();
    await scene.discard();
    return { shown, ms, cpuMs, task };
  };
  return { title: `first sync, ${title}`, measure };
}
