import { mkdtempSync, rmSync } from "node:fs";
import { constants, tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { fileFolder } from "./file-folder.js";

const { EDQUOT, EIO, ENOSPC } = constants.errno;

it.each([
  ["ENOSPC", ENOSPC, "QuotaExceededError"],
  [`Unknown system error -${EDQUOT}`, EDQUOT, "QuotaExceededError"],
  ["EIO", EIO, "Error"],
])("reports a write that fails with %s", async (code, number, name) => {
  const folder = mkdtempSync(join(tmpdir(), "vclock-files-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const blob = new Blob(["a"]);
  const error = Object.assign(new Error(code), { code, errno: -number });
  vi.spyOn(blob, "arrayBuffer").mockRejectedValue(error);
  await expect(fileFolder(folder).write("a", blob, 0)).rejects.toMatchObject({ name });
});
