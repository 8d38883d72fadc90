import { constants } from "node:os";
import { expect, it } from "vitest";

import { isFull } from "./room.js";

const { EDQUOT, EIO, ENOSPC } = constants.errno;

it.each([
  ["a full disk, from lmdb", { code: ENOSPC }, true],
  ["a full disk, from Node", { code: "ENOSPC", errno: -ENOSPC }, true],
  ["a disk quota, from Node", { code: `Unknown system error -${EDQUOT}`, errno: -EDQUOT }, true],
  ["an I/O error", { code: "EIO", errno: -EIO }, false],
  ["no error", undefined, false],
])("knows whether an error means that there is no room: %s", (_, error, expected) => {
  expect(isFull(error)).toBe(expected);
});
