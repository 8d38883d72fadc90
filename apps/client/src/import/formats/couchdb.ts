/**
 * Reads the documents of CouchDB and PouchDB. Each becomes the value of its `_id`, with all its
 * fields.
 */
import { UsageError } from "../../cli/errors.js";
import type { Notes } from "./notes.js";
import { type Entry, type Fields, type FileRecord, isObject } from "./record.js";

const EXPORT_HINT =
  "Export from CouchDB with  GET /DATABASE/_all_docs?include_docs=true&conflicts=true  or from PouchDB with  db.allDocs({ include_docs: true, conflicts: true })";
const DELETED = "Deleted documents were not imported.";
const CONFLICTS = "Of documents with conflicts, only the winning revision was imported.";
const COUCHBACKUP = "@cloudant/couchbackup";

/**
 * Reads a response of `_all_docs` or `_find`, a body for `_bulk_docs`, one row or document, or a
 * line that couchbackup writes besides the documents.
 *
 * @returns `undefined` for any other object
 * @throws UsageError if it lacks the documents, or may have outdated ones
 */
export function couchEntries(content: Fields, notes: Notes): readonly Entry[] | undefined {
  const documents = documentsIn(content, notes);
  if (documents === undefined) return undefined;
  notes.add('The file was read as documents of CouchDB: each is the value of its "_id".');
  return documents.flatMap((document) => entryOf(document, notes) ?? []);
}

/**
 * couchbackup writes the conflicting revisions of a document one after the other, in any order.
 * Keeps the one that CouchDB serves. Deleted ones, which lose, are gone already.
 */
export async function* winningRevisions(
  records: AsyncIterable<FileRecord>,
  notes: Notes,
): AsyncGenerator<FileRecord, void> {
  let held: FileRecord | undefined;
  for await (const record of records) {
    const { key, revision } = record;
    if (revision && held?.revision && key === held.key && revision !== held.revision) {
      notes.add(CONFLICTS);
      if (wins(revision, held.revision)) held = record;
      continue;
    }
    if (held !== undefined) yield held;
    held = revision === undefined ? undefined : record;
    if (held === undefined) yield record;
  }
  if (held !== undefined) yield held;
}

/** The longer history wins, and then the greater hash. */
function wins(revision: string, other: string): boolean {
  const lead = Number.parseInt(revision, 10) - Number.parseInt(other, 10);
  return lead === 0 ? revision > other : lead > 0;
}

type Document = Fields & { readonly _id: string };

function documentsIn(content: Fields, notes: Notes): readonly Document[] | undefined {
  const { rows, total_rows: total, docs, bookmark, results, name, marker } = content;
  // `vc import` has its own meaning for an object with these two fields.
  const isPair = typeof content["key"] === "string" && ("value" in content || "values" in content);
  if (isRow(content) && "doc" in content) return documentsOfRow(content, notes);
  if (isDocument(content) && isRevision(content["_rev"])) return [content];
  if (isPair) return undefined;
  if ((name === COUCHBACKUP && "mode" in content) || marker === `${COUCHBACKUP}:resume`) return [];
  if (("db_info" in content && "db_type" in content) || ("last_seq" in content && results)) {
    throw new UsageError("this is a log of changes of CouchDB, not its documents", EXPORT_HINT);
  }
  if (Array.isArray(docs) && docs.every(isDocument)) {
    const isPage = typeof bookmark === "string";
    if (isPage) notes.add("_find returns one page at a time. Check that the file has all pages.");
    if (isPage || docs.length > 0) return docs;
  }
  if (!Array.isArray(rows) || (typeof total !== "number" && !rows.some(isRow))) return undefined;
  if (rows.length < Number(total))
    notes.add("A response in the file has only some of the documents of its database.");
  return rows.flatMap((row) => documentsOfRow(row, notes));
}

/** A row that was asked for by its key can name a missing or deleted document. */
function documentsOfRow(row: unknown, notes: Notes): Document[] {
  const { doc, error } = isObject(row) ? row : {};
  if (isDocument(doc)) return [doc];
  if (doc !== null && error !== "not_found")
    throw new UsageError("these rows of CouchDB do not include their documents", EXPORT_HINT);
  notes.add(DELETED);
  return [];
}

function entryOf(document: Document, notes: Notes): Entry | undefined {
  const { _id: key, _deleted: isDeleted, _attachments: files, _conflicts: conflicts } = document;
  if (isDeleted === true || key.startsWith("_design/")) {
    notes.add(isDeleted === true ? DELETED : "Design documents were not imported.");
    return undefined;
  }
  if (isObject(files) && Object.values(files).some((file) => isObject(file) && !("data" in file)))
    notes.add("The file lacks the data of attachments. To get it, export with attachments=true.");
  if (conflicts !== undefined) notes.add(CONFLICTS);
  const revision = document["_rev"];
  return { key, values: [document], ...(isRevision(revision) && { revision }) };
}

function isRow(row: unknown): boolean {
  const { id, value } = isObject(row) ? row : {};
  return typeof id === "string" && isObject(value) && isRevision(value["rev"]);
}

function isDocument(document: unknown): document is Document {
  return isObject(document) && typeof document["_id"] === "string";
}

function isRevision(revision: unknown): revision is string {
  return typeof revision === "string" && /^\d{1,16}-/.test(revision);
}
