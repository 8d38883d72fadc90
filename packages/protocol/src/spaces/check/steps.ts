/** What a check is given, and what it yields. */
import type { VersionVector } from "@vclock/clock";
import type { WriteRequest } from "../../messages/client-requests.js";
import type {
  ChangesReply,
  ChangesRequest,
  ClientReply,
  KeysRequest,
  ReadRequest,
} from "../../messages/client-messages.js";
import type { SpaceKey } from "../keys.js";
import type { Role } from "../roles.js";

export type SpaceRequest = ReadRequest | KeysRequest | ChangesRequest | WriteRequest;

/** The role that a write rule asks for, in place of `writer`. */
export interface RuleDemand {
  readonly role: Role;
  /** What a member with a weaker role is told. */
  readonly message: string;
}

export interface Applicant {
  readonly user: string;
  /** The name of the server that answers. */
  readonly server: string;
  /** Whether that server is a whole cluster, and so knows every removal without asking. */
  readonly isAlone?: boolean | undefined;
  /** The keys and prefixes of the request that only a role in their space can allow. */
  readonly keys: ReadonlyMap<string, SpaceKey>;
  /** The keys in spaces that the request writes, and that the access file allows. */
  readonly granted?: ReadonlyMap<string, SpaceKey> | undefined;
  /**
   * For a listing or a watch that spans the spaces which the user created. Returns the space of a
   * key that only a role can show.
   */
  readonly spanned?: ((key: string) => SpaceKey | undefined) | undefined;
  /** The keys of a write that a rule covers. */
  readonly ruled?: ReadonlyMap<string, RuleDemand> | undefined;
  /** SHA-256, in hexadecimal. */
  readonly hash: (secret: string) => string;
  /** Whether the access file lets the user write all keys with a prefix. */
  readonly mayWrite: (prefix: string) => boolean;
  readonly isBanned: (user: string) => boolean;
}

export type SpaceStep = Exclude<SpaceRequest, KeysRequest>;

export type SpaceSteps<Result = ClientReply> = Generator<SpaceStep, Result, ClientReply>;

/** The changes of several workers can be newer than `clock`, but not than `newest`. */
export interface GatheredReply extends ChangesReply {
  readonly newest?: VersionVector;
}
