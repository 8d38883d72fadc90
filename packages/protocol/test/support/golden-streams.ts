import type { Credit, StreamEnd } from "../../src/devices/stream-messages.js";
import type { Golden } from "./golden-parts.js";

export const goldenStreams: Readonly<Record<string, Golden<Credit | StreamEnd>>> = {
  credit: [
    { type: "credit", id: 7, taken: 3, window: 8_192, bytesMax: 2_048 },
    [31, 7, 3, 8_192, 2_048],
  ],
  streamEnd: [{ type: "streamEnd", id: 7 }, [50, 7]],
};
