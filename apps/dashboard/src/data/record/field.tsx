/** One field of a record: its value with its author, or the form that edits it. */
import { fieldKey, headKey, unsplit } from "@vclock/protocol/internal";
import { showControls } from "@vclock/trace";
import { useMemo, useRef } from "preact/hooks";
import { useFocusAfter } from "../../keys/edit/focus.js";
import { useTyped } from "../../keys/edit/typed.js";
import { CopyButton } from "../../ui/copy-button.js";
import { useScrollable } from "../../ui/scroll.js";
import type { Data } from "../../values/msgpack.js";
import { writeData } from "../../values/notation.js";
import type { AnyRecord } from "../common/client.js";
import { lineOf, valueOf, versionOf } from "../common/fields.js";
import { Written } from "../common/parts.js";
import { typeName } from "./field-draft.js";
import { type Editing, FieldForm } from "./field-form.js";
import type { OpenRecord } from "./use-record.js";

/** A browser needs seconds to lay out a megabyte. */
const SHOWN_MAX = 5_000;
/** An array or object of up to this length is shown on one line. */
const INLINE_MAX = 48;
/** No field has a name that starts with a dollar sign. */
const NEW_FIELD = "$new";

/** Where the drafts for a record's fields are kept. */
export function placeOf(head: string): string {
  return `records/${head}`;
}

function useEditing({ records, id, read }: OpenRecord, field: string) {
  const place = fieldKey(placeOf(headKey(records.prefix, id)), field);
  const [editing, change] = useTyped<Editing>(place);
  const start = () => change(() => ({ base: read.value as AnyRecord, name: "", draft: undefined }));
  return { editing, change, start };
}

export function Field({ open, field }: { open: OpenRecord; field: string }) {
  const { editing, change, start } = useEditing(open, field);
  const box = useRef<HTMLLIElement>(null);
  useFocusAfter(box, editing !== undefined);
  const record = open.read.value;
  const value = valueOf(record, field);
  const version = useMemo(() => record && versionOf(open.records, record, field), [record]);
  const name = lineOf(field) || '""';
  return (
    <li ref={box}>
      <div class="row head">
        <span>
          <bdi class="field-name">{name}</bdi>{" "}
          {value === undefined ? null : <span class="small faint">{typeName(value)}</span>}
        </span>
        {editing === undefined && open.isEditable ? (
          <button type="button" class="button low small" data-opens onClick={start}>
            Edit<span class="hidden"> {name}</span>
          </button>
        ) : null}
      </div>
      {editing !== undefined ? (
        <FieldForm {...{ open, field, editing, change }} />
      ) : value === undefined ? null : (
        <>
          <FieldValue value={value} />
          {/* A deleted record has the author and time of its delete in every field. */}
          {record?.$deleted === undefined ? <Written by={version} /> : null}
        </>
      )}
    </li>
  );
}

export function NewField({ open }: { open: OpenRecord }) {
  const { editing, change, start } = useEditing(open, NEW_FIELD);
  const box = useRef<HTMLDivElement>(null);
  useFocusAfter(box, editing !== undefined);
  if (editing === undefined && !open.isEditable) return null;
  return (
    <div ref={box}>
      {editing === undefined ? (
        <button type="button" class="button small" data-opens onClick={start}>
          Add a field
        </button>
      ) : (
        <FieldForm field={undefined} {...{ open, editing, change }} />
      )}
    </div>
  );
}

export function FieldValue({ value }: { value: Data | undefined }) {
  const scrollable = useScrollable<HTMLDivElement>();
  const text = useMemo(() => (value === undefined ? "" : formatField(value)), [value]);
  const shown = useMemo(
    () =>
      text
        .slice(0, unsplit(text, SHOWN_MAX))
        .replaceAll("\r\n", "\n")
        .replaceAll(/[^\n\t]+/g, showControls),
    [text],
  );
  const isString = typeof value === "string";
  if (text === "") return <div class="faint">{isString ? "(empty string)" : "(no value)"}</div>;
  return (
    <>
      <div class={isString ? "field-value" : "field-value literal"} dir="auto" {...scrollable}>
        {shown}
      </div>
      {text.length > SHOWN_MAX ? (
        <span class="row small faint">
          The first {SHOWN_MAX.toLocaleString("en")} of {text.length.toLocaleString("en")}{" "}
          characters.
          <CopyButton of="the whole value" text={() => text} />
        </span>
      ) : null}
    </>
  );
}

function formatField(value: Data): string {
  if (typeof value === "string") return value;
  if (value instanceof Date) return value.toISOString();
  const text = writeData(value);
  // In JSON, a line break is never part of a string.
  const line = text.length > 2 * INLINE_MAX ? text : text.replaceAll(/\n */g, " ");
  return line.length > INLINE_MAX ? text : line;
}
