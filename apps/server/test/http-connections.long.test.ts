/** The limits on HTTP requests that wait: one user's requests leave room for those of others. */
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { TestAccess } from "./support/access.js";
import { alone, ask } from "./support/http.js";
import { waitFor } from "./support/wait-for.js";

interface Open {
  readonly socket: Socket;
  text: string;
}

async function serve(limits: object = {}) {
  const all = { write: [""], watch: [""] };
  const access = await TestAccess.of({ ann: { ...all, ...limits }, bob: all });
  const server = await alone({ accessFile: access.path });
  const authorization = (user: string): string => `Bearer ${access.token(user)}`;

  /** Sends the head of a request on a connection of its own, and waits until the server has it. */
  async function open(user: string, line: string, ...headers: string[]): Promise<Open> {
    const socket = connect(server.adminPort ?? 0, "127.0.0.1").on("error", () => undefined);
    onTestFinished(() => void socket.destroy());
    const opened = { socket, text: "" };
    socket.on("data", (chunk) => (opened.text += String(chunk)));
    const head = [`${line} HTTP/1.1`, "Host: localhost", `Authorization: ${authorization(user)}`];
    socket.write([...head, ...headers, "", ""].join("\r\n"));
    await once(socket, "data");
    return opened;
  }

  return {
    open,
    /** An update that waits for its body of one byte. */
    upload: (user: string) =>
      open(user, "PUT /v1/keys/k", "Content-Length: 1", "Expect: 100-continue"),
    read: async (user: string) =>
      (await ask(server, "/v1/keys/absent", { authorization: authorization(user) })).status,
  };
}

it("a user with one connection has as many requests in flight as a socket carries", async () => {
  const { upload, read } = await serve({ connections: 1 });
  const first = await upload("ann");
  for (let i = 1; i < 127; i++) await upload("ann");
  expect(await read("ann")).toBe(404);
  await upload("ann");
  expect([await read("ann"), await read("bob")]).toEqual([429, 404]);
  first.socket.destroy();
  await waitFor("room", async () => (await read("ann")) === 404);
});

it("a full port closes the connections of the user who has the most, and no stream", async () => {
  const { open, upload } = await serve();
  const streams = [await open("bob", "GET /v1/changes"), await open("ann", "GET /v1/changes")];
  const ofBob = await upload("bob");
  const oldest = await upload("ann");
  for (let i = 0; i < 1_030; i++) await upload("ann");
  await waitFor("the oldest to be closed", () => oldest.socket.closed);
  ofBob.socket.write("v");
  await waitFor("the response", () => ofBob.text.includes("200 OK") || ofBob.socket.closed);
  expect(ofBob.text).toContain("200 OK");
  for (const stream of streams) await waitFor("the change", () => stream.text.includes("changed"));
});
