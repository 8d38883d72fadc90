/** The case of the benchmark `year` in which a user has far more spaces than the device syncs. */
import { compared } from "../results/rows.js";
import { figure } from "../results/table.js";
import type { Project } from "./inspections.js";
import { type Case, type Figures, type Scene, type Side, withCpu } from "./scene.js";

export const OPENED = 5;

export const manySpaces: Case = async (scene) => {
  const { open, others, idle } = scene.firm.projects;
  const opened = [open, ...others].slice(0, OPENED);
  const all = [...opened, ...idle].slice(0, scene.sizes.manySpaces);
  const [many, few] = await scene.compare(
    await sideOf(scene, "many", all, opened),
    await sideOf(scene, "few", opened, opened),
  );
  const row = (title: string, unit: string, name: string) =>
    compared(
      `${title} with ${figure(all.length)} spaces, ${unit}`,
      many(name),
      `${opened.length} spaces`,
      few(name),
    );
  return [row("start", "ms", "ms"), row("start", "CPU ms", "cpuMs"), row("memory", "MB", "MB")];
};

async function sideOf(
  scene: Scene,
  title: string,
  all: readonly Project[],
  opened: readonly Project[],
): Promise<Side> {
  const { tab } = scene.device;
  const name = `${title}-spaces`;
  const account = { ...(await scene.firm.addAccount(all)), sync: "opened" as const };
  const prefixes = opened.map(({ prefix }) => prefix);
  await tab.call("open", name, account);
  await tab.call("openSpaces", prefixes);
  await tab.call("synced", opened.length);
  await scene.device.reset();
  const measure = async (): Promise<Figures> => {
    const emptyBytes = await tab.memoryBytes();
    const start = await withCpu(tab, `${name}-start`, () => scene.show(name, account));
    await tab.call("synced", opened.length);
    await tab.call("expectOff", all.length - opened.length);
    const MB = ((await tab.memoryBytes()) - emptyBytes) / 1e6;
    await scene.device.reset();
    return { ...start, MB };
  };
  return { title: `${title} spaces`, measure };
}
