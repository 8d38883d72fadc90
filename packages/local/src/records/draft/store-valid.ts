/**
 * Stores as many edits as the schema allows. If Ann empties a required title and then types notes,
 * the notes must not wait for the title.
 */
import { InvalidValueError, VclockError } from "@vclock/sdk";

/**
 * Tries the edits together first, because some are valid only together, such as a start and an end.
 *
 * @param store stores all the edits that it gets, or none
 * @returns by field, why an edit is not stored
 */
export async function storeValid<Edit extends { readonly field: string }>(
  edits: readonly Edit[],
  store: (edits: readonly Edit[]) => Promise<void>,
): Promise<Map<string, VclockError>> {
  const [first] = edits;
  const error = first && (await store(edits).then(() => undefined, expected));
  if (first === undefined || error === undefined) return new Map();
  if (edits.length === 1) return new Map([[first.field, error]]);

  const blamed = edits.find(({ field }) => isAbout(error, field));
  if (blamed !== undefined) {
    const others = edits.filter((edit) => edit !== blamed);
    return (await storeValid(others, store)).set(blamed.field, error);
  }
  const errors = new Map<string, VclockError>();
  for (const edit of edits)
    for (const [field, own] of await storeValid([edit], store)) errors.set(field, own);
  return errors;
}

/** @throws any error that is a bug */
function expected(error: unknown): VclockError {
  if (error instanceof VclockError) return error;
  throw error;
}

function isAbout(error: VclockError, field: string): boolean {
  return error instanceof InvalidValueError && `${error.path}.`.startsWith(`${field}.`);
}
