/**
 * Ends work that waits for something to print when the reader has closed the pipe, as `head -n 1`
 * does after its line.
 *
 * Node notices a closed pipe only when it writes. Like Python's asyncio, this polls the writing end
 * for reading: the system reports an error there once the reader is gone. If Node's internals
 * change, the command ends at its next write instead.
 */
import { constants, openSync } from "node:fs";
import { Socket } from "node:net";
import { constants as system } from "node:os";

import { statAny } from "@vclock/toolkit/stat";

import type { Ui } from "./ui.js";

const STDOUT = 1;
const TERMINATING = ["SIGTERM", "SIGHUP"] as const;

/** The part of Node's stream handles that is used here. */
interface Handle {
  onread: (data?: ArrayBuffer) => void;
  open(descriptor: number): number;
  readStart(): number;
  readStop(): number;
}

/**
 * Runs `work`. Its signal fires with `signal`, when the reader is gone, on SIGTERM, which `timeout`
 * and CI systems send, and on SIGHUP, which a closed terminal sends. So the command can print how
 * to continue.
 *
 * @returns `undefined` if the reader is gone, or nothing was begun before such a signal
 */
export async function whileRead<T>(
  ui: Ui,
  signal: AbortSignal,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T | undefined> {
  const gone = new AbortController();
  const terminated = new AbortController();
  const onTerminate = (name: NodeJS.Signals): void => {
    process.exitCode = 128 + system.signals[name];
    terminated.abort();
  };
  for (const name of TERMINATING) process.once(name, onTerminate);
  const forget = whenReaderGone(() => {
    ui.outputClosed = true;
    gone.abort();
  });
  try {
    const result = await work(AbortSignal.any([signal, gone.signal, terminated.signal]));
    return ui.outputClosed ? undefined : result;
  } catch (error) {
    if (gone.signal.aborted || terminated.signal.aborted) return undefined;
    throw error;
  } finally {
    forget();
    for (const name of TERMINATING) process.off(name, onTerminate);
  }
}

/** @returns a function that stops waiting for that */
function whenReaderGone(listener: () => void): () => void {
  try {
    const status = statAny(STDOUT);
    if (status.isFIFO()) return watchPipe(listener);
    if (status.isSocket()) return watchSocket(listener);
  } catch {
    // The next write detects a closed pipe instead.
  }
  return () => undefined;
}

/**
 * Polls a second descriptor, because libuv polls each only for one handle. Only its TCP handles
 * poll a writing end for reading.
 */
function watchPipe(listener: () => void): () => void {
  const { binding } = process as unknown as {
    readonly binding: (name: "tcp_wrap") => {
      readonly TCP: new (type: number) => Handle;
      readonly constants: { readonly SOCKET: number };
    };
  };
  const { TCP, constants: types } = binding("tcp_wrap");
  const handle = new TCP(types.SOCKET);
  const descriptor = openSync(`/dev/fd/${STDOUT}`, constants.O_WRONLY | constants.O_NONBLOCK);
  if (handle.open(descriptor) !== 0) return () => undefined;
  const socket = new Socket({ handle } as object);
  socket.unref();
  // Reading the write end of a pipe fails with EBADF. libuv only tries it once the reader is gone.
  socket.on("error", ({ code }: NodeJS.ErrnoException) => {
    if (code === "EBADF") listener();
  });
  return () => void socket.destroy();
}

/** Programs that start `vc` may use a socket as its standard output, as Node does. */
function watchSocket(listener: () => void): () => void {
  const { _handle: handle } = process.stdout as unknown as { readonly _handle: Handle };
  handle.onread = (data) => {
    if (data !== undefined) return;
    handle.readStop();
    listener();
  };
  handle.readStart();
  return () => void handle.readStop();
}
