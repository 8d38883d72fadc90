/**
 * Shared text, and other Yjs documents, in a local copy. It needs the package `yjs`.
 *
 * @packageDocumentation
 */
export {
  type AwarenessOptions,
  type AwarenessProvider,
  syncAwareness,
  type YjsAwareness,
} from "./presence/awareness.js";
export { type DocProvider, type DocStatus, syncDoc } from "./text/provider.js";
