/** Cursors in CodeMirror, and the hooks for spaces and presence in strict mode, in Chromium. */
import { chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import { expect, onTestFinished, test } from "vitest";
import { CHROMIUM_FLAGS, openTab, serveApp } from "./support/browser.js";
import { SPACE, startTeam } from "./support/presence.js";
import { startCluster } from "./support/servers.js";

const APP = `
  import { EditorView } from "@codemirror/view";
  import { syncAwareness, syncDoc } from "@vclock/local/yjs";
  import { yCollab } from "y-codemirror.next";
  import { Awareness } from "y-protocols/awareness";
  import * as Y from "yjs";
  export async function edit(prefix) {
    const doc = new Y.Doc();
    await syncDoc(local, prefix, doc).loaded;
    const { awareness } = syncAwareness(local, prefix, new Awareness(doc));
    const text = doc.getText();
    new EditorView({ doc: text.toString(), extensions: [yCollab(text, awareness)], parent: document.body });
  }
  function Team({ list, page }) {
    const { all } = hooks.useSpaces(local, { list });
    const members = hooks.useMembers(all?.[0]);
    const { others } = hooks.usePresence(local, all?.[0]?.prefix, { page });
    const online = others.map(({ user, state }) => user + " " + state.page);
    return members.map(({ name }) => name).join() + " | " + online.join();
  }
  let root;
  export function show(props) {
    root ??= createRoot(document.querySelector("main"));
    root.render(props && React.createElement(React.StrictMode, null, React.createElement(Team, props)));
  }`;

async function start() {
  const app = await serveApp(APP);
  onTestFinished(() => void app.server.close());
  const http = { admin: { port: 0 }, allowedOrigins: [app.origin] };
  const { servers, token } = await startTeam((options) => startCluster(1, { ...options, ...http }));
  const browser = await launch(CHROMIUM_FLAGS);
  onTestFinished(() => browser.close());
  return async (sub: string) => {
    const options = { token: token(sub), prefixes: [`users/${sub}/`] };
    const ports = servers.httpPorts() as number[];
    const tab = await openTab(await browser.newContext(), app.origin, ports, options);
    await tab.run(`await local.follow("${SPACE}");
      await local.update("users/${sub}/spaces/${SPACE}", true);`);
    return tab;
  };
}

const it = test.skipIf(chromiumPath === undefined);

it(`CodeMirror shows a reader's selection, until her page closes${skipped}`, async () => {
  const tabOf = await start();
  const [ann, cy] = [await tabOf("ann"), await tabOf("cy")];
  for (const { run } of [ann, cy]) await run(`await edit("${SPACE}note/");`);
  const textsOf = (selector: string): string =>
    `[...document.querySelectorAll("${selector}")].map((each) => each.textContent)`;
  await ann.page.locator(".cm-content").pressSequentially("bread");
  await cy.until(textsOf(".cm-ySelectionInfo"), ["app:ann"]);
  await cy.until('document.querySelector(".cm-content").textContent.includes("bread")', true);
  for (const key of ["Home", "Shift+ArrowRight", "Shift+ArrowRight"])
    await cy.page.locator(".cm-content").press(key);
  await ann.until(textsOf(".cm-ySelection"), ["br"]);
  const closedAtMs = performance.now();
  await cy.page.goto("about:blank");
  await ann.until(textsOf(".cm-ySelectionInfo"), []);
  // Otherwise her cursor has only become stale.
  expect(performance.now() - closedAtMs).toBeLessThan(20_000);
}, 240_000);

it(`the hooks show members and who is online, once each${skipped}`, async () => {
  const tabOf = await start();
  const [ann, bob] = [await tabOf("ann"), await tabOf("bob")];
  const shown = 'document.querySelector("main").textContent';
  await ann.run('show({ list: "users/ann/spaces/", page: 1 });');
  await bob.run('show({ list: "users/bob/spaces/", page: 1 });');
  await ann.until(shown, "app:ann,app:bob,app:cy | app:bob 1");
  await bob.run(`show({ list: "users/bob/spaces/", page: 2 });
    await local.update("${SPACE}members/app:bob/profile", { name: "Bob" });`);
  await ann.until(shown, "app:ann,Bob,app:cy | app:bob 2");
  await bob.run("show(null);");
  await ann.until(shown, "app:ann,Bob,app:cy | ");
}, 240_000);
