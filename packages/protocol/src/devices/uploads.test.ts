import { expect, it } from "vitest";
import type { Piece } from "./pieces.js";
import { Uploads } from "./uploads.js";

/** Each user has a quarter. */
const BYTES_MAX = 65_536;
const SHARE = BYTES_MAX / 4;

function piece(offset: number, bytes: number[], more: Partial<Piece> = {}): Piece {
  const own = { id: 1, sender: "r", size: 4, offset, bytes: Uint8Array.from(bytes) };
  return { type: "piece", ...own, ...more };
}

const first = (sender: string, size: number): Piece => piece(0, [1], { sender, size });
/** All of a user's share, but the last byte. */
const most = (sender: string): Piece =>
  piece(0, [], { sender, size: SHARE, bytes: new Uint8Array(SHARE - 1) });

it("joins pieces, and has the request again if its reply was lost", () => {
  const uploads = new Uploads(BYTES_MAX);
  expect(uploads.take("ann", piece(0, [1, 2]), 0)).toBe(2);
  expect(uploads.take("ann", piece(2, [3, 4]), 0)).toEqual(Uint8Array.of(1, 2, 3, 4));
  expect(uploads.take("ann", piece(2, []), 0)).toEqual(Uint8Array.of(1, 2, 3, 4));
});

it.each([
  ["an empty piece", piece(0, []), 2],
  ["a repeat", piece(0, [9, 9]), 2],
  ["a piece after a gap", piece(3, [9]), 2],
  ["a piece beyond the end", piece(2, [9, 9, 9]), 2],
  ["a piece of another sender", piece(2, [9, 9], { sender: "other" }), 0],
])("says where to go on after %s, and keeps what it has", (_, stray, offset) => {
  const uploads = new Uploads(BYTES_MAX);
  uploads.take("ann", piece(0, [1, 2]), 0);
  expect(uploads.take("ann", stray, 0)).toBe(offset);
  expect(uploads.take("ann", piece(2, [3, 4]), 0)).toEqual(Uint8Array.of(1, 2, 3, 4));
});

it("keeps the uploads of users apart", () => {
  const uploads = new Uploads(BYTES_MAX);
  uploads.take("ann", piece(0, [1, 2]), 0);
  expect(uploads.take("bob", piece(2, [9, 9]), 0)).toBe(0);
  expect(uploads.take("ann", piece(2, [3, 4]), 0)).toEqual(Uint8Array.of(1, 2, 3, 4));
});

it.each([{ id: 2 }, { size: SHARE - 1 }])("a sender's next request takes the room: %j", (next) => {
  const uploads = new Uploads(BYTES_MAX);
  expect(uploads.take("ann", most("r"), 0)).toBe(SHARE - 1);
  expect(uploads.take("ann", piece(1, [2], { size: SHARE, ...next }), 0)).toBe(0);
  expect(uploads.take("ann", piece(1, [2], { size: SHARE }), 0)).toBe(0);
});

it("limits the bytes of each user, and of all", () => {
  const uploads = new Uploads(BYTES_MAX);
  expect(uploads.take("ann", first("r", SHARE + 1), 0)).toBeUndefined();
  expect(uploads.take("ann", most("r"), 0)).toBe(SHARE - 1);
  expect(uploads.take("ann", first("other", 2), 0)).toBeUndefined();
  for (const user of ["bob", "eve", "joe"])
    expect(uploads.take(user, most("r"), 0)).toBe(SHARE - 1);
  expect(uploads.take("sue", first("r", 2), 0)).toBeUndefined();
  expect(uploads.take("ann", piece(SHARE - 1, [2], { size: SHARE }), 0)).toHaveLength(SHARE);
});

it("takes no room for bytes that have not arrived", () => {
  const uploads = new Uploads(BYTES_MAX);
  for (const user of ["ann", "bob", "eve", "joe", "sue"])
    expect(uploads.take(user, first("r", SHARE), 0)).toBe(1);
});

it("drops an upload whose rest no longer fits", () => {
  const uploads = new Uploads(BYTES_MAX);
  uploads.take("ann", first("r", SHARE), 0);
  expect(uploads.take("ann", first("other", 2), 0)).toBe(1);
  expect(uploads.take("ann", piece(1, [2], { size: SHARE }), 0)).toBeUndefined();
});

it.each([0, 2])("limits the number of uploads of %d bytes", (size) => {
  const uploads = new Uploads(BYTES_MAX);
  const taken = Array.from({ length: 100 }, (_, at) =>
    uploads.take("ann", first(`${at}`, size), 0),
  );
  expect(taken.filter((each) => each !== undefined)).toHaveLength(4);
});

it("drops an upload after two minutes without a piece", () => {
  const uploads = new Uploads(BYTES_MAX);
  uploads.take("bob", piece(0, [1]), 0);
  uploads.take("ann", most("r"), 0);
  expect(uploads.take("bob", piece(1, [2]), 119_999)).toBe(2);
  expect(uploads.take("ann", first("other", SHARE), 119_999)).toBeUndefined();
  expect(uploads.take("ann", first("other", SHARE), 120_000)).toBe(1);
  expect(uploads.take("bob", piece(2, [3]), 120_000)).toBe(3);
});
