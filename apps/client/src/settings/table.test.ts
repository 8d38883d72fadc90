import { expect, it } from "vitest";

import { TOPICS } from "../help/topics.js";
import { FIELDS, SETTINGS, VARIABLES, type Setting } from "./table.js";

it.each(FIELDS)("the help names the field %s, and its variable", (field) => {
  const { variable }: Setting = SETTINGS[field];
  expect(TOPICS.find(({ name }) => name === "settings")?.introduction).toMatch(
    new RegExp(`\\b${field}\\b`),
  );
  const described = VARIABLES.flatMap(({ name }) => name.split(", "));
  expect(described.filter((name) => name === variable)).toEqual(variable ? [variable] : []);
});
