/**
 * A file whose writes are on the disk once they resolve.
 *
 * On Linux it is opened with O_DSYNC, so that one call writes and syncs. On macOS, a drive could still lose such writes in
 * its cache in a power failure; `fdatasync` prevents that. Windows has no such flag.
 */
import { constants, fdatasync, write as writeFile, writeSync } from "node:fs";
import { open, type FileHandle } from "node:fs/promises";

const SYNCS_ITSELF = process.platform === "linux";

/** After a write that took longer, the next one does not block the process: beside it, waking another thread costs little. */
const QUICK_MS = 2;

export class DurableFile {
  readonly #handle: FileHandle;
  #isQuick = false;

  private constructor(handle: FileHandle) {
    this.#handle = handle;
  }

  /** Opens a file that is there. */
  static async open(path: string): Promise<DurableFile> {
    const flags = constants.O_RDWR | (SYNCS_ITSELF ? constants.O_DSYNC : 0);
    return new DurableFile(await open(path, flags));
  }

  /**
   * Writes all of `bytes` at a position. If it fails, it is unknown how much of it is on the disk.
   *
   * @param mayBlock whether this thread may write itself. That saves waking another one, and being woken by it.
   */
  write(bytes: Uint8Array, at: number, mayBlock = false): Promise<void> {
    const { fd } = this.#handle;
    const since = performance.now();
    // Callbacks are faster than the handle's promises. Every batch waits for this.
    return new Promise((resolve, reject) => {
      const settle = (error: Error | null): void => {
        this.#isQuick = performance.now() - since < QUICK_MS;
        if (error === null) resolve();
        else reject(error);
      };
      const writeFrom = (begin: number): void => {
        const length = bytes.length - begin;
        writeFile(fd, bytes, begin, length, at + begin, (error, written) => {
          if (error === null && written < length) writeFrom(begin + written);
          else if (error === null && !SYNCS_ITSELF) fdatasync(fd, settle);
          else settle(error);
        });
      };
      const blocks = mayBlock && SYNCS_ITSELF && this.#isQuick;
      const written = blocks ? writeSync(fd, bytes, 0, bytes.length, at) : 0;
      if (written < bytes.length) writeFrom(written);
      else settle(null);
    });
  }

  async read(): Promise<Buffer> {
    const { size } = await this.#handle.stat();
    const bytes = Buffer.alloc(size);
    let done = 0;
    while (done < size) {
      const { bytesRead } = await this.#handle.read(bytes, done, size - done, done);
      if (bytesRead === 0) break;
      done += bytesRead;
    }
    return bytes.subarray(0, done);
  }

  async close(): Promise<void> {
    await this.#handle.close();
  }
}
