import { constants } from "node:os";
import { expect, it } from "vitest";

import { toBackupError } from "./errors.js";

const { EACCES, EDQUOT, ENOSPC } = constants.errno;

it.each([
  ["ENOSPC", ENOSPC, "The disk is full."],
  [`Unknown system error -${EDQUOT}`, EDQUOT, "The disk is full."],
  ["EACCES", EACCES, undefined],
])("says whether %s means a full disk", (code, number, hint) => {
  const error = Object.assign(new Error(code), { code, errno: -number });
  expect(toBackupError(error, "Cannot save").hint).toBe(hint);
});
