/** Node answers here as it does on Windows. The tests in scripts/windows run Node for Windows. */
import { promises as files } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { win32 } from "node:path";

import { afterEach, beforeEach, expect, it, vi } from "vitest";

import { freshDirectory } from "../test/support/directory.js";
import { makeDirectory } from "./files.js";
import { renameWhenFree } from "./rename.js";
import { isFull } from "./room.js";

beforeEach(() => {
  let calls = 0;
  vi.spyOn(process, "platform", "get").mockImplementation(() => {
    // No timeout ends a loop that never waits.
    if (++calls > 1000) throw new Error("an endless loop");
    return "win32";
  });
});

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

it("makes a directory, although mkdir answers with another spelling of its path", async () => {
  const directory = freshDirectory();
  const mkdir = vi.spyOn(files, "mkdir").mockResolvedValue(win32.toNamespacedPath("C:\\data"));
  syncBuiltinESMExports();
  await makeDirectory(directory);
  expect(mkdir).toHaveBeenCalledWith(directory, expect.objectContaining({ recursive: true }));
});

it("knows a full disk by the number that Windows has for it", () => {
  expect([112, "ENOSPC", 5].map((code) => isFull({ code }))).toEqual([true, true, false]);
});

it("waits for another program to close the file that it replaces", async () => {
  const refused = Object.assign(new Error(), { code: "EPERM", syscall: "rename" });
  const rename = vi.spyOn(files, "rename").mockRejectedValueOnce(refused).mockResolvedValueOnce();
  syncBuiltinESMExports();
  await renameWhenFree("next", "present");
  expect(rename).toHaveBeenCalledTimes(2);
});
