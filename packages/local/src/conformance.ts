/**
 * Tests a storage of your own, with any test runner.
 *
 * @packageDocumentation
 */
import type { DeviceStorage } from "./storage/storage.js";

/**
 * Rejects with an error that names the first rule that a storage breaks.
 *
 * @param open opens the same storage each time. It must be empty at first.
 */
export async function checkStorage(open: () => DeviceStorage): Promise<void> {
  let storage = open();
  const append = (after: number, position: number, byte: number, replaces = false) =>
    storage.append({ after, position, bytes: Uint8Array.of(0, byte, 0).subarray(1, 2), replaces });
  const expect = async (rule: string, wanted: string, after = 0): Promise<void> => {
    const entries = (await storage.read(after)).map((bytes) => ` [${bytes.join()}]`);
    const found = `${await storage.last()}:${entries.join("")}`;
    if (found !== wanted) throw new Error(`${rule}. Expected ${wanted}, found ${found}`);
  };
  await expect("A new storage is empty", "0:");
  const results = [await append(0, 9, 1), await append(9, 10, 2)];
  await expect("Entries are in the order of their positions", "10: [1] [2]");
  await expect("A read starts after its position", "10: [2]", 9);
  results.push(await append(9, 11, 3), await append(0, 12, 3, true), await append(11, 12, 3));
  await expect("An entry follows only the last one", "10: [1] [2]");
  const [one, other] = await Promise.all([append(10, 11, 4), append(10, 11, 4)]);
  results.push(one && other, one || other);
  results.push(await append(11, 2 ** 52, 5, true));
  await storage.close();
  storage = open();
  await expect("An entry can replace the others, and outlasts close", `${2 ** 52}: [5]`);
  await storage.close();
  if (results.join() !== "true,true,false,false,false,false,true,true")
    throw new Error(`append says whether it added the entry. Found ${results.join()}`);
}
