/**
 * Builds the JSON schemas of OpenAPI, and has those that several routes share. A test compares them
 * with real responses.
 */
import type { Fields, Schema } from "../fields.js";
import { JSON_TYPE, TEXT } from "./content.js";
import { CODES } from "./problem.js";

const components: Record<string, Schema> = {};
/** The schemas that have a name. */
export const COMPONENTS: Schema = components;

/** Names a schema. @returns a reference to it */
export function component(name: string, schema: Schema, description?: string): Schema {
  components[name] = { ...schema, description };
  return { $ref: `#/components/schemas/${name}` };
}

export function object(required: Schema, optional: Schema = {}): Schema {
  const properties = { ...required, ...optional };
  return { type: "object", properties, required: Object.keys(required) };
}

/** An object that a client sends. */
export function objectOf(fields: Fields, required: readonly string[]): Schema {
  const properties = Object.fromEntries(
    Object.entries(fields).map(([name, { schema }]) => [name, schema]),
  );
  return { type: "object", properties, required, additionalProperties: false };
}

export const string: Schema = { type: "string" };
export const stringOrNull: Schema = { type: ["string", "null"] };
export const count: Schema = { type: "integer", minimum: 0 };
export const listOf = (items: Schema): Schema => ({ type: "array", items });
export const asJson = (schema: Schema): Schema => ({ [JSON_TYPE]: { schema } });
export const about = (schema: Schema, description: string): Schema => ({ ...schema, description });

export const context: Schema = about(string, "What this answer has seen: for Vclock-Context.");
export const participation: Schema = {
  server: string,
  answered: listOf(string),
  unreachable: listOf(string),
};
export const versions: Schema = listOf(
  component(
    "Version",
    object(
      { dot: string, type: string, value: {} },
      {
        ttlMs: about(count, "How long the value stays, if it expires."),
        writtenAt: about(
          string,
          "When it was written, as in RFC 3339. Older releases did not record it.",
        ),
        user: about(string, "The user who wrote it, if the servers have users."),
      },
    ),
    `A value: text if its type is ${TEXT}, JSON if it is ${JSON_TYPE}, otherwise base64.`,
  ),
);

export const PROBLEM: Schema = component(
  "Problem",
  object(
    {
      type: { ...string, format: "uri" },
      title: string,
      status: count,
      detail: string,
      code: { ...string, examples: CODES },
    },
    {
      applied: about({ enum: ["no", "unknown"] }, "Whether an update may have been applied."),
      versions,
      context,
    },
  ),
);
