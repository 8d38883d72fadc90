/**
 * The access file, for programs that edit it. Loads neither the store nor sockets.
 *
 * @packageDocumentation
 */
export {
  AccessFileError,
  AccessList,
  ANONYMOUS,
  checkUserName,
  hashOf,
  newToken,
  parseAccess,
  type AccessDocument,
  type IssuerEntry,
  type UserEntry,
} from "./access-list.js";
export { KEY_PERMISSIONS, may, type KeyPermission, type User, type WriteRule } from "./user.js";
