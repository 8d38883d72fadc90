/** Projects in temporary folders, each test with a state folder of its own. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type Client, connect } from "@vclock/sdk";
import { onTestFinished, vi } from "vitest";
import { demoSignIn } from "../../src/index.js";

function temporary(): string {
  const dir = realpathSync(mkdtempSync(join(tmpdir(), "vclock-dev-test-")));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}

/** Call it first. @returns the state folder */
export function isolate(): string {
  const state = temporary();
  vi.stubEnv("XDG_STATE_HOME", state);
  // Vite's builds change it.
  vi.stubEnv("NODE_ENV", "development");
  onTestFinished(() => void vi.unstubAllEnvs());
  return state;
}

/** A project that has this package and `@vclock/local` installed. */
export function createProject(files: Readonly<Record<string, string>> = {}): string {
  const dir = temporary();
  for (const [file, text] of Object.entries({ "package.json": '{"type":"module"}', ...files })) {
    mkdirSync(dirname(join(dir, file)), { recursive: true });
    writeFileSync(join(dir, file), text);
  }
  const scope = join(dir, "node_modules/@vclock");
  mkdirSync(scope, { recursive: true });
  symlinkSync(join(import.meta.dirname, "../.."), join(scope, "dev"), "junction");
  symlinkSync(join(import.meta.dirname, "../../../local"), join(scope, "local"), "junction");
  return dir;
}

/** Connects as an app's page does. */
export async function signIn(url: string, user = "ann"): Promise<Client> {
  const { servers, token } = demoSignIn({ url, user }).options;
  const client = await connect({ servers, token });
  onTestFinished(() => client.close());
  return client;
}

/** `ok`, or the code of the error. */
export function outcomeOf(request: Promise<unknown>): Promise<string> {
  return request.then(
    () => "ok",
    (error: { code: string }) => error.code,
  );
}
