/** The name and picture of a member. Servers check only their size, so any value can arrive. */
import type { Value } from "@vclock/protocol";
import { isPlainObject } from "@vclock/protocol/internal";
import { decodeVersion, InvalidOptionError } from "@vclock/sdk";
import { checkOptions } from "../check-options.js";
import type { ShownVersion } from "./api.js";

/** What a member says of themselves. Nothing proves it, and two members can have the same. */
export interface Profile {
  /** 1 to 100 characters. Show it as text, never as HTML. */
  readonly name: string;
  /** For an `<img>`: an `https:` URL, or a `data:` URL of up to 16,000 bytes that is no SVG. */
  readonly picture?: string | undefined;
}

const NAME_LENGTH_MAX = 100;
/** With the longest name, this fits into the servers' limit for a profile. */
const PICTURE_LENGTH_MAX = 16_000;
/** Line breaks and overrides of the text's direction would change the text around a name. */
const CONTROLS = /[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu;
/** These characters cannot end an attribute or a `url()`. SVG is left out: it can have scripts. */
const PICTURE = /^(https:\/\/|data:image\/(png|jpeg|gif|webp|avif);base64,)[\w.~:/?#@!$&*+,;=%-]+$/;
/** A URL may have these, and means the same with them encoded. */
const ENCODED = /[ "'()<>[\]^`{|}]/g;

/** Keeps a profile the same object until it changes. */
const decoded = new WeakMap<Value, Profile | undefined>();

/** The valid part of the latest version; `undefined` if it has no name. */
export function profileIn(versions: readonly ShownVersion[]): Profile | undefined {
  const timeOf = ({ writtenAtMs = 0 }: ShownVersion): number => writtenAtMs;
  const latest = [...versions].sort((a, b) => timeOf(a) - timeOf(b)).at(-1);
  if (latest === undefined) return undefined;
  const { dot, value } = latest;
  if (!decoded.has(value)) {
    const version = decodeVersion<unknown>({ dot, value });
    decoded.set(value, version.type === "value" ? validPart(version.value) : undefined);
  }
  return decoded.get(value);
}

/** @throws {InvalidOptionError} */
export function checkProfile(given: Profile): Profile {
  checkOptions(given, "name", "picture");
  const profile = validPart(given);
  if (profile === undefined || given.name.length > NAME_LENGTH_MAX)
    throw new InvalidOptionError(`name must be a string of 1 to ${NAME_LENGTH_MAX} characters`);
  if (given.picture !== undefined && profile.picture === undefined) {
    const kinds = "an https: URL, or the data: URL of a PNG, JPEG, GIF, WebP or AVIF image";
    throw new InvalidOptionError(
      `picture must be ${kinds}, of at most ${PICTURE_LENGTH_MAX} bytes`,
    );
  }
  return profile;
}

function validPart(value: unknown): Profile | undefined {
  const fields = (isPlainObject(value) ? value : {}) as Record<keyof Profile, unknown>;
  if (typeof fields.name !== "string") return undefined;
  const name = fields.name.replace(CONTROLS, " ").trim().slice(0, NAME_LENGTH_MAX);
  if (name === "") return undefined;
  const picture = typeof fields.picture === "string" ? fields.picture.replace(ENCODED, encode) : "";
  const isValid = picture.length <= PICTURE_LENGTH_MAX && PICTURE.test(picture);
  return isValid ? { name, picture } : { name };
}

function encode(character: string): string {
  return `%${character.charCodeAt(0).toString(16).toUpperCase()}`;
}
