/** The awareness of `y-protocols`, with a real server. */
import { describe, expect, it, onTestFinished } from "vitest";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import type { Local } from "../src/index.js";
import { openPresence } from "../src/presence.js";
import { type AwarenessOptions, syncAwareness } from "../src/yjs.js";
import { SPACE, startTeam } from "./support/presence.js";
import { startCluster } from "./support/servers.js";
import { eventually, open } from "./support/world.js";

const NOTE = `${SPACE}note/`;
const start = () => startTeam((options) => startCluster(1, options));

function connect({ local }: { local: Local }, prefix = NOTE, options?: AwarenessOptions) {
  const doc = new Y.Doc();
  const awareness = new Awareness(doc);
  onTestFinished(() => doc.destroy());
  const provider = syncAwareness(local, prefix, awareness, options);
  const others = () =>
    [...awareness.getStates()].filter(([id]) => id !== doc.clientID).map(([, state]) => state);
  return { doc, awareness, provider, others };
}

describe("awareness", { timeout: 120_000 }, () => {
  it("adds, updates and removes those who have the same document open", async () => {
    const { deviceOf } = await start();
    const [ofAnn, ofCy] = [await deviceOf("ann"), await deviceOf("cy")];
    const ann = connect(ofAnn, NOTE, { nameOf: (user) => user.toUpperCase() });
    const presence = openPresence(ofAnn.local, SPACE);
    const events: string[] = [];
    ann.awareness.on("change", (changes: Record<string, number[]>) =>
      events.push(...Object.keys(changes).filter((name) => changes[name].length > 0)),
    );
    connect(ofCy, `${SPACE}other/`);
    const cy = connect(ofCy);
    const user = { id: "app:cy", name: "APP:CY" };
    await eventually(() => expect(ann.others()).toEqual([{ user }]));
    cy.awareness.setLocalStateField("tool", "pen");
    await eventually(() => expect(ann.others()).toEqual([{ user, tool: "pen" }]));
    expect(presence.others).toEqual([]);
    cy.doc.destroy();
    await eventually(() => expect(events).toEqual(["added", "updated", "removed"]));
    expect([ann.awareness.states.size, ann.awareness.meta.size]).toEqual([1, 1]);
  });

  it("lets no member pose as another, or break an editor", async () => {
    const { deviceOf } = await start();
    const [ann, bob] = [connect(await deviceOf("ann")), connect(await deviceOf("bob"))];
    bob.awareness.setLocalStateField("user", { color: "#ff0000" });
    const doc = new Y.Doc();
    doc.clientID = bob.doc.clientID;
    const awareness = new Awareness(doc);
    onTestFinished(() => doc.destroy());
    syncAwareness((await deviceOf("cy")).local, NOTE, awareness);
    const user = { id: "app:bob", name: "Bob", color: "red; position: fixed" };
    const positions = [{}, { tname: "unknown" }, { item: { client: 1, clock: -1 } }, "text"];
    for (const [at, position] of positions.entries()) {
      awareness.setLocalState({ at, user, cursor: { anchor: position, head: position } });
      const ofCy = { at, user: { id: "app:cy", name: "app:cy" }, cursor: null };
      await eventually(() => expect(ann.others()).toContainEqual(ofCy));
    }
    const ofBob = { user: { id: "app:bob", name: "app:bob", color: "#ff0000" } };
    await eventually(() => expect(ann.others()).toContainEqual(ofBob));
  });

  it("labels a cursor with the name in the member's profile", async () => {
    const { deviceOf } = await start();
    const [ann, ofCy] = [connect(await deviceOf("ann")), await deviceOf("cy")];
    connect(ofCy);
    await eventually(() => expect(ann.others()).toHaveLength(1));
    await ofCy.local.update(`${SPACE}members/app:cy/profile`, { name: "Cy" });
    await eventually(() => expect(ann.others()).toEqual([{ user: { id: "app:cy", name: "Cy" } }]));
  });

  it("refuses bad input, and reports a state that is too large", async () => {
    const local = await open({ prefixes: [SPACE] });
    expect(() => connect({ local }, "notes/1/")).toThrow("in a space");
    expect(() => connect({ local }, NOTE, { name: "Ann" } as never)).toThrow("Unknown option");
    expect(() => syncAwareness(local, NOTE, new Y.Doc() as never)).toThrow("new Awareness(doc)");
    const { awareness, provider } = connect({ local });
    awareness.setLocalStateField("picture", "x".repeat(3_000));
    expect(provider.error?.code).toBe("VC_TOO_LARGE");
  });
});
