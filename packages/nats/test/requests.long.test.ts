import { connect as connectNats } from "@nats-io/transport-node";
import { natsVersion, NatsCluster, skipped } from "@vclock/toolkit/nats";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { connectSite, initSite, type Site, WorkerUnavailableError } from "../src/index.js";

const timeoutMs = 5_000;

describe.skipIf(natsVersion === undefined)(`requests between workers${skipped}`, () => {
  let nats: NatsCluster;
  let [asker, other]: Site[] = [];

  beforeAll(async () => {
    nats = await NatsCluster.start();
    await initSite({ servers: nats.addresses, site: "eu", parts: 8 });
    const connect = () => connectSite({ servers: nats.addresses, site: "eu" });
    [asker, other] = await Promise.all([connect(), connect()]);
  });
  afterAll(async () => {
    await Promise.all([asker?.close(), other?.close()]);
    await nats?.stop();
  });

  const ask = async (part: number, text: string, signal?: AbortSignal): Promise<string> => {
    const reply = await asker!.requests.ask(part, Buffer.from(text), { timeoutMs, signal });
    return Buffer.from(reply).toString();
  };
  /** Answers with a name and the request. */
  const serve = async (first: number, last: number, name: string): Promise<() => Promise<void>> => {
    const answer = async (request: Uint8Array) =>
      Buffer.from(`${name} ${Buffer.from(request).toString()}`);
    const serving = other!.requests.serve({ first, last }, answer);
    onTestFinished(() => serving.close());
    await expect.poll(() => ask(first, "ready").catch(() => "")).toBe(`${name} ready`);
    return () => serving.close();
  };

  it("go to the worker that serves the part", async () => {
    await serve(0, 2, "a");
    await serve(3, 7, "b");
    const replies = await Promise.all([0, 1, 2, 3, 4, 5, 6, 7].map((part) => ask(part, `${part}`)));
    expect(replies).toEqual(["a 0", "a 1", "a 2", "b 3", "b 4", "b 5", "b 6", "b 7"]);
  });

  it("are cancelled at a worker whose connection closes", async () => {
    const leaving = await connectSite({ servers: nats.addresses, site: "eu" });
    let cancelled: AbortSignal | undefined;
    leaving.requests.serve({ first: 0, last: 7 }, (_, signal) => {
      cancelled = signal;
      return new Promise(() => undefined);
    });
    await leaving.requests.flush();
    void ask(0, "waits").catch(() => undefined);
    await expect.poll(() => cancelled?.aborted).toBe(false);
    await leaving.close();
    await expect.poll(() => cancelled?.aborted).toBe(true);
  });

  it("fail at once if no worker serves the part, and were then not made", async () => {
    const close = await serve(0, 0, "a");
    await expect(ask(1, "x")).rejects.toThrow(WorkerUnavailableError);
    await expect(ask(1, "x")).rejects.toMatchObject({ part: 1, applied: "no" });
    await close();
    await expect(ask(0, "x")).rejects.toMatchObject({ part: 0, applied: "no" });
  });

  it("may have been made if the worker does not answer in time", async () => {
    other!.requests.serve({ first: 5, last: 5 }, () => new Promise(() => undefined));
    await expect
      .poll(() =>
        asker!.requests.ask(5, Buffer.from("x"), { timeoutMs: 50 }).catch((error) => error.applied),
      )
      .toBe("unknown");
  });

  it("fail if a piece of a long reply is lost", async () => {
    const serving = other!.requests.serve({ first: 6, last: 6 }, async () =>
      Buffer.alloc(3_000_000),
    );
    onTestFinished(() => serving.close());
    // Passes requests for part 4 on to part 6, and their replies back without the second piece.
    const lossy = await connectNats({ servers: nats.addresses });
    onTestFinished(() => lossy.close());
    let [back, pieces] = ["", 0];
    lossy.subscribe("vc.req.eu.1.0.0", {
      callback: (_, { reply }) => {
        back = reply!;
        lossy.publish("vc.req.eu.1.1.0", "x", { reply: "lossy" });
      },
    });
    lossy.subscribe("lossy", {
      callback: (_, { data, headers }) => {
        if (++pieces !== 2) lossy.publish(back, data, headers && { headers });
      },
    });
    await Promise.all([lossy.flush(), other!.requests.flush()]);
    await expect(ask(4, "x")).rejects.toMatchObject({ part: 4, applied: "unknown" });
  });

  it("can have long replies", async () => {
    const long = Buffer.alloc(3_000_000, "abc");
    const serving = other!.requests.serve({ first: 6, last: 6 }, async () => long);
    onTestFinished(() => serving.close());
    await expect.poll(() => ask(6, "x").catch(() => "")).toBe(long.toString());
    await expect(asker!.requests.ask(6, long, { timeoutMs })).rejects.toThrow(
      "the request has 3000000 bytes",
    );
  });

  it("do not make NATS drop a worker that gets many long replies at once", async () => {
    const long = Buffer.alloc(1_000_000);
    const link = await TcpLink.open({
      host: "127.0.0.1",
      port: Number(nats.addresses[0]!.split(":")[1]),
    });
    const slow = await connectSite({ servers: [link.address], site: "eu" });
    onTestFinished(() => slow.close().then(() => link.close()));
    let asked = 0;
    let go = (): void => undefined;
    const all = new Promise<void>((resolve) => (go = resolve));
    const serving = other!.requests.serve({ first: 6, last: 6 }, async () => {
      if (++asked === 100) go();
      await all;
      link.set("hold");
      return long;
    });
    onTestFinished(() => serving.close());
    await other!.requests.flush();
    const options = { timeoutMs: 20_000 };
    const replies = Array.from({ length: 100 }, () =>
      slow.requests.ask(6, long.subarray(0, 1), options),
    );
    await all;
    await other!.requests.flush();
    link.set("pass");
    for (const reply of await Promise.all(replies)) expect(reply.length).toBe(long.length);
  }, 60_000);

  it("wait while many long ones are in flight, and were not made if their time runs out there", async () => {
    let taken = 0;
    other!.requests.serve({ first: 2, last: 2 }, () => new Promise(() => void taken++));
    await other!.requests.flush();
    const leaving = new AbortController();
    const askLong = (timeoutMs: number) =>
      asker!.requests.ask(2, Buffer.alloc(1_000_000), { timeoutMs, cancel: leaving.signal });
    const first = Promise.allSettled(Array.from({ length: 9 }, () => askLong(60_000)));
    await expect.poll(() => taken, { timeout: 30_000 }).toBe(9);
    await expect(askLong(50)).rejects.toMatchObject({ applied: "no" });
    const next = asker!.requests.ask(2, Buffer.alloc(1_000_000), { timeoutMs: 60_000 });
    next.catch(() => undefined);
    leaving.abort();
    await first;
    await expect.poll(() => taken, { timeout: 30_000 }).toBe(10);
  }, 60_000);

  it("count as sent only when the other worker has taken a long reply, or has left", async () => {
    const signals: AbortSignal[] = [];
    const serving = other!.requests.serve({ first: 6, last: 6 }, async (_, signal) => {
      signals.push(signal);
      return Buffer.alloc(100_000);
    });
    onTestFinished(() => serving.close());
    await other!.requests.flush();
    const deaf = await connectNats({ servers: nats.addresses });
    onTestFinished(() => deaf.close());
    const offers = deaf.subscribe("deaf.paced");
    deaf.publish("vc.req.eu.1.1.0", "x", { reply: "deaf.paced" });
    await expect.poll(() => offers.getReceived()).toBe(1);
    const sent = other!.requests.flush(signals[0]).then(() => "sent");
    expect(
      await Promise.race([sent, other!.requests.flush().then(() => other!.requests.flush())]),
    ).toBeUndefined();
    deaf.publish("vc.all.eu.cancel", "deaf.paced");
    await sent;
    // A worker of the first release gets its reply at once.
    expect((await deaf.request("vc.req.eu.1.1.0", "x", { timeout: timeoutMs })).data).toHaveLength(
      100_000,
    );
  });

  it("are not too large just because the connection is interrupted", async () => {
    const roomy = await NatsCluster.start({ settings: { max_payload: 2 ** 21 } });
    onTestFinished(() => roomy.stop());
    await initSite({ servers: roomy.addresses, site: "eu" });
    const site = await connectSite({ servers: roomy.addresses, site: "eu" });
    onTestFinished(() => site.close());
    await roomy.kill();
    for (let at = 0; at < 3; at++) {
      const asked = site.requests.ask(0, Buffer.alloc(2 ** 20), { timeoutMs: 150 });
      await expect(asked).rejects.toThrow(WorkerUnavailableError);
    }
  }, 60_000);

  it("that wait end when either worker leaves", async () => {
    let [begun, ended] = [0, 0];
    const serving = other!.requests.serve({ first: 7, last: 7 }, (request, signal) => {
      if (request.length === 0) return Promise.resolve(request);
      begun++;
      return new Promise((_, reject) => {
        signal.addEventListener("abort", () => {
          ended++;
          reject(signal.reason as Error);
        });
      });
    });
    onTestFinished(() => serving.close());
    await expect.poll(() => ask(7, "").catch(() => "none")).toBe("");
    const leaving = new AbortController();
    const asked = ask(7, "wait", leaving.signal);
    asked.catch(() => undefined);
    await expect.poll(() => begun).toBe(1);
    leaving.abort(new Error("left"));
    await expect(asked).rejects.toThrow("left");
    await expect.poll(() => ended).toBe(1);
    const abandoned = ask(7, "wait", new AbortController().signal);
    abandoned.catch(() => undefined);
    await expect.poll(() => begun).toBe(2);
    asker!.requests.abandonWaits();
    await expect(abandoned).rejects.toMatchObject({ applied: "unknown" });
    await expect.poll(() => ended).toBe(2);
    const again = ask(7, "wait", new AbortController().signal);
    again.catch(() => undefined);
    await expect.poll(() => begun).toBe(3);
    await serving.close();
    await expect(again).rejects.toMatchObject({ applied: "no" });
  });
});
