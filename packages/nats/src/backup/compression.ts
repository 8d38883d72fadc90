/** Compresses the files of a backup with Brotli, like the backup of a cluster. */
import { pipeline, Readable, type Transform } from "node:stream";
import { constants, createBrotliCompress, createBrotliDecompress } from "node:zlib";

const CHUNK_BYTES = 64 * 1024;

const PARAMETERS = {
  [constants.BROTLI_PARAM_QUALITY]: 5,
  [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
};

export function compress(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  return through(chunks, createBrotliCompress({ params: PARAMETERS, chunkSize: CHUNK_BYTES }));
}

export function decompress(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  return through(chunks, createBrotliDecompress({ chunkSize: CHUNK_BYTES }));
}

async function* through(
  chunks: AsyncIterable<Uint8Array>,
  transform: Transform,
): AsyncGenerator<Uint8Array, void> {
  // An error of the source destroys the transform, so its reader gets that error.
  yield* pipeline(Readable.from(chunks), transform, () => undefined);
}
