/** Files in the code page of a country, as Excel saves CSV. Their bytes do not say which it is. */
import { UsageError } from "../../cli/errors.js";

/** @throws UsageError if Node does not know the encoding */
export function checkEncoding(name: string | undefined): string | undefined {
  try {
    return name === undefined ? undefined : new TextDecoder(name).encoding;
  } catch (cause) {
    const hint = "Examples are windows-1252, windows-1251, macintosh and shift_jis.";
    throw new UsageError(`--encoding: ${JSON.stringify(name)} is unknown.`, hint, { cause });
  }
}

/** @throws UsageError for bytes that the encoding does not have */
export async function* inUtf8(
  chunks: AsyncIterable<Uint8Array>,
  encoding: string,
): AsyncGenerator<Uint8Array, void> {
  const decoder = new TextDecoder(encoding, { fatal: true });
  const decode = (chunk?: Uint8Array): Uint8Array => {
    try {
      return Buffer.from(decoder.decode(chunk, { stream: chunk !== undefined }));
    } catch (cause) {
      throw new UsageError(`The file is not in ${encoding}.`, undefined, { cause });
    }
  };
  for await (const chunk of chunks) yield decode(chunk);
  yield decode();
}
