/** TipTap with its extensions for collaboration, and what a reload leaves of its cursor. */
import { chromiumPath, skipped } from "@vclock/toolkit/browser";
import { describe, expect, it } from "vitest";
import type { Announcement } from "../src/presence/announcement.js";
import type { Profile } from "./support/browser.js";
import { allBrowsers, deviceOf, useApp } from "./support/browser-device.js";
import { PRESENCE, SPACE, startTeam } from "./support/presence.js";
import { startCluster } from "./support/servers.js";

const PATIENT = { timeout: 30_000 };

const app = useApp(`
  import { Editor } from "@tiptap/core";
  import Collaboration from "@tiptap/extension-collaboration";
  import CollaborationCaret from "@tiptap/extension-collaboration-caret";
  import UniqueID from "@tiptap/extension-unique-id";
  import StarterKit from "@tiptap/starter-kit";
  import { openPresence } from "@vclock/local/presence";
  import { syncAwareness, syncDoc } from "@vclock/local/yjs";
  import { Awareness } from "y-protocols/awareness";
  import * as Y from "yjs";
  export { openPresence };
  const NOTE = "${SPACE}note/";

  export async function edit({ editable = true } = {}) {
    const doc = new Y.Doc();
    globalThis.saver = syncDoc(local, NOTE, doc);
    await saver.loaded;
    globalThis.provider = syncAwareness(local, NOTE, new Awareness(doc));
    globalThis.editor = new Editor({
      element: document.querySelector("main"),
      editable,
      extensions: [
        StarterKit.configure({ undoRedo: false }),
        Collaboration.configure({ document: doc }),
        CollaborationCaret.configure({ provider, user: { color: "#30bced" } }),
        UniqueID.configure({ types: ["heading", "paragraph"] }),
      ],
    });
    await new Promise((resolve) => editor.on("create", resolve));
  }

  /** As a backend would write it: without ids, and without the paragraph that TipTap adds. */
  export async function importHeading(text) {
    const doc = new Y.Doc();
    const provider = syncDoc(local, NOTE, doc);
    const heading = new Y.XmlElement("heading");
    heading.insert(0, [new Y.XmlText(text)]);
    doc.getXmlFragment("default").push([heading]);
    await provider.close();
  }

  export const blocks = () =>
    editor.state.doc.children.map((node) => [node.type.name, node.textContent, node.attrs.id !== null]);
  export const carets = () =>
    [...document.querySelectorAll(".collaboration-carets__label")].map((each) => each.textContent);`);

async function start() {
  const http = { admin: { port: 0 }, allowedOrigins: [app.origin] };
  const team = await startTeam((options) => startCluster(1, { ...options, ...http }));
  const userIn = async (profile: Profile, sub: string, network: "pass" | "reset" = "pass") => {
    const device = await deviceOf(profile, app.origin, team.servers.httpPorts() as number[]);
    device.network(network);
    return { ...device, ...(await device.tab({ token: team.token(sub), prefixes: [SPACE] })) };
  };
  return { ...team, userIn };
}

describe.runIf(chromiumPath)(`TipTap${skipped}`, { timeout: 240_000 }, () => {
  it("gives blocks their ids once it has the document, and shows edits and carets", async () => {
    const { userIn } = await start();
    const ann = await userIn(await app.newProfile(), "ann");
    await ann.run('await importHeading("Plan"); await local.synced();');
    const bob = await userIn(await app.newProfile(), "bob");
    // A new device opens its editor before it has the document.
    const late = await userIn(await app.newProfile(), "ann", "reset");
    await late.run("await edit();");
    late.network("pass");
    await late.until("blocks()", [
      ["heading", "Plan", true],
      ["paragraph", "", true],
    ]);
    await late.sync();

    await bob.sync();
    await bob.run('await edit(); editor.chain().focus("end").insertContent("Tent").run();');
    await late.until("blocks()", [
      ["heading", "Plan", true],
      ["paragraph", "Tent", true],
    ]);
    await late.until("carets()", ["app:bob"]);
    const html = await bob.run("return editor.getHTML();");
    expect(await late.run("return editor.getHTML();")).toBe(html);
  });

  it("sends nothing for a reader, until she is a writer and types", async () => {
    const { userIn, backend } = await start();
    const ann = await userIn(await app.newProfile(), "ann");
    const cy = await userIn(await app.newProfile(), "cy");
    await cy.run("await edit({ editable: false }); await local.synced();");
    await ann.run('await importHeading("See example.com now");');
    await cy.until("blocks().some(([, text]) => text.startsWith('See'))", true);
    const settle = `editor.commands.selectAll(); await saver.flush(); await local.synced();
      return [saver.status.error?.message, await local.rejected()];`;
    expect(await cy.run(settle)).toEqual([undefined, []]);
    await cy.reload();
    await cy.run(
      'await edit({ editable: false }); await new Promise((end) => provider.on("synced", end));',
    );
    expect(await cy.run(settle)).toEqual([undefined, []]);

    await backend.update(`${SPACE}members/app:cy`, "writer");
    await cy.until(`values("${SPACE}members/app:cy")`, ["writer"]);
    await cy.run(
      'editor.setEditable(true); editor.chain().focus("end").insertContent("Rope").run();',
    );
    await cy.sync();
    await ann.run("await local.synced(); await edit();");
    await ann.until("editor.getHTML()", await cy.run("return editor.getHTML();"));
  });

  it("still reports what a reader types as rejected", async () => {
    const cy = await (await start()).userIn(await app.newProfile(), "cy");
    await cy.run('await local.synced(); await edit(); editor.commands.insertContent("Mine");');
    await cy.until("saver.status.error?.code", "VC_NOT_ALLOWED");
  });
});

for (const { name, isInstalled, newProfile } of allBrowsers(app.newProfile))
  it.runIf(isInstalled)(
    `a reload while the cursor moves leaves no ghost, in ${name}`,
    async () => {
      const { userIn, backend } = await start();
      const bob = await userIn(await newProfile(), "bob");
      /** The states in Bob's slot. They stay until he takes them back, however stale they are. */
      const states = async () => {
        const slot = await backend.get<Announcement>(`${PRESENCE}app:bob/0`);
        return slot?.states.map(([, topic, json]) => (topic === "" ? json : topic));
      };
      await bob.run(`await local.synced(); await edit();
      globalThis.presence = openPresence(local, "${SPACE}");
      presence.set(1);`);
      await expect.poll(states, PATIENT).toEqual(["yjs:note/", "1"]);
      // As when the user clicks a link to a download.
      await bob.run('dispatchEvent(new Event("beforeunload")); presence.set(0);');
      await expect.poll(states, PATIENT).toEqual(["yjs:note/", "0"]);
      // The next write stays in flight.
      for (const link of bob.links) link.set({ toServer: "pass", toClient: "hold" });
      await bob.run("presence.set(2);");
      await expect.poll(states, PATIENT).toEqual(["yjs:note/", "2"]);
      await bob.reload();
      await expect.poll(states, PATIENT).toEqual([]);
    },
    240_000,
  );
