/**
 * Who may connect: users by their tokens or certificates, and end users by their JWTs, from the
 * access file.
 */
import { dirname, resolve } from "node:path";
import type { Refusal } from "@vclock/protocol";
import { isJwt } from "@vclock/protocol/internal";
import type { Complaints } from "../telemetry/complaints.js";
import type { Log } from "../log/log.js";
import { WatchedFiles } from "../trust/watched-files.js";
import { AccessList, parseAccess } from "./access-list.js";
import { AuthorsLog } from "./authors-log.js";
import { Guesses } from "./guesses.js";
import { endUserOf, hasExpired, type Jwt, verifyJwt } from "./issuers.js";
import { prefixesOwnedBy } from "./owned.js";
import { Recent } from "./recent.js";
import type { Guarded } from "./rules.js";
import { readKeyFile } from "./sign-in/key-file.js";
import { Keyring } from "./sign-in/keyring.js";
import { type PrefixWarning, prefixWarnings } from "./sign-in/literal-prefixes.js";
import { UNRESTRICTED, type User } from "./user.js";
import { UserLimits } from "./user-limits.js";

/** The credentials and the address of a client. */
export interface Caller {
  readonly token: string | undefined;
  /** The name in its certificate, if one of our authorities has signed that. */
  readonly certificate: string | undefined;
  /** Its IP address. */
  readonly address: string;
  /** See {@link Access.verify}. */
  readonly jwt?: Jwt | undefined;
}

/** A caller and the user that it was identified as. */
export interface Asker {
  readonly user: User;
  readonly caller: Caller;
}

/** A user, or why the caller is rejected. */
export type Identified =
  | { readonly type: "user"; readonly user: User }
  | ({
      readonly type: "rejected";
      /** For the refusal of a connection. */
      readonly code: Extract<Refusal["code"], "role" | "busy">;
      readonly message: string;
    } & Pick<Refusal, "detail" | "user">);

export interface AccessParts {
  /** The path of the access file. Without one, every client has all permissions. */
  readonly path: string | undefined;
  /** Where the keys of issuers are kept across a restart. */
  readonly dataDir?: string | undefined;
  readonly log: Log;
  readonly complaints: Complaints;
  /** Milliseconds. */
  readonly now: () => number;
}

export const TOKEN_UNKNOWN = "The token is unknown, or was revoked.";
export const TOKEN_EXPIRED = "The token has expired.";

/** An administrative operation that a user repeats is logged again after a pause of this length. */
const PAUSE_MS = 60_000;
const REPEATED_MAX = 1_000;

export class Access {
  readonly limits: UserLimits;
  readonly keyring: Keyring;
  readonly authors: AuthorsLog;
  readonly #parts: AccessParts;
  readonly #file: WatchedFiles<AccessList> | undefined;
  readonly #guesses: Guesses;
  /** When each user last did each administrative operation. */
  readonly #administered = new Recent<number>(REPEATED_MAX);

  /** @throws InvalidOptionsError if the access file is missing or invalid */
  constructor(parts: AccessParts) {
    const { path, dataDir, log, now } = parts;
    this.#parts = parts;
    this.limits = new UserLimits(now);
    this.authors = new AuthorsLog(log, now);
    this.#guesses = new Guesses(now);
    const folder = dirname(path ?? "");
    const issuers = () => this.#file?.value.issuers ?? new Map();
    this.keyring = new Keyring({ issuers, folder, dataDir, log });
    if (path === undefined) return;
    this.#file = new WatchedFiles({
      what: "the access file",
      paths: [path],
      parse: ([content = ""]) => {
        const list = new AccessList(parseAccess(content));
        for (const { keyFile } of list.issuers.values())
          if (keyFile) readKeyFile(resolve(folder, keyFile));
        return list;
      },
      log,
    });
    this.#warnOfPrefixes();
    this.#file.onChange(() => this.#warnOfPrefixes());
  }

  /** `undefined` without an access file. */
  get list(): AccessList | undefined {
    return this.#file?.value;
  }

  /** Whether the access file cannot be reloaded. */
  get isStale(): boolean {
    return this.#file?.isStale === true;
  }

  /** The prefixes and rules of issuers that only look as if they had a placeholder. */
  get literalPrefixes(): (PrefixWarning & { readonly issuer: string })[] {
    return [...(this.list?.issuers ?? [])].flatMap(([issuer, entry]) =>
      prefixWarnings(issuer, entry).map((warning) => Object.assign(warning, { issuer })),
    );
  }

  #warnOfPrefixes(): void {
    for (const { issuer, prefix, message, hint } of this.literalPrefixes)
      this.#parts.log.warn({ event: "literal-prefix", issuer, prefix }, `${message} ${hint}`);
  }

  /**
   * Starts to verify a token that may be an end user's. The result belongs in its {@link Caller}.
   */
  verify(token = ""): Promise<Jwt> | undefined {
    const list = this.#file?.value;
    if (!list?.issuers.size || !isJwt(token)) return undefined;
    return list.userOfToken(token) ? undefined : verifyJwt(list, this.keyring, token);
  }

  /**
   * Identifies a caller. Logs and counts those that are rejected.
   *
   * @param route of an HTTP request
   */
  identify(caller: Caller, route = ""): Identified {
    const { token, address, jwt } = caller;
    // A signature cannot be guessed, so end users behind one proxy are not blocked for each other's
    // tokens.
    const isGuess = token !== undefined && jwt === undefined && this.#file !== undefined;
    if (isGuess && this.#guesses.isBlocked(address, token)) {
      const message = "Too many unknown tokens came from this address. Try again in a minute.";
      return this.#reject(caller, message);
    }
    const user = this.userOf(caller) ?? this.#newUserOf(caller);
    if (isGuess) this.#guesses[user === undefined ? "failed" : "worked"](address, token);
    if (user !== undefined) return { type: "user", user };
    const ban = this.banOf(caller);
    if (ban !== undefined) {
      this.#parts.complaints.of("banned", address, ban);
      return { type: "rejected", code: "role", message: ban, detail: "banned" };
    }
    if (jwt?.type === "unavailable") {
      this.#parts.complaints.of("issuer-unavailable", address, `cannot load keys: ${jwt.why}`);
      const message = "The keys of the token's issuer cannot be loaded. Try again later.";
      return { type: "rejected", code: "busy", message, detail: "issuer-unavailable" };
    }
    if (hasExpired(jwt)) return this.#reject(caller, TOKEN_EXPIRED, "token-expired");
    if (jwt?.type === "invalid") return this.#reject(caller, `The token is invalid: ${jwt.why}.`);
    if (token !== undefined) return this.#reject(caller, TOKEN_UNKNOWN);
    const message = "A token is required.";
    // The dashboard asks without a token first, to learn whether it needs one.
    return route.includes(" /api/") ? rejected(message) : this.#reject(caller, message);
  }

  /**
   * Reloads the access file, so that a new token works at once. The limit on wrong tokens also
   * limits these reloads.
   */
  #newUserOf(caller: Caller): User | undefined {
    if (caller.token === undefined || caller.jwt !== undefined) return undefined;
    this.#file?.look();
    return this.userOf(caller);
  }

  /** Identifies a caller that opens a lasting connection. */
  admit(caller: Caller): Identified {
    const identified = this.identify(caller);
    if (identified.type === "rejected" || !this.limits.isFull(identified.user)) return identified;
    const { name, connections } = identified.user;
    const message = `${name} has reached its limit of connections: ${connections}.`;
    this.#parts.complaints.of("too-many-clients", caller.address, message);
    return { type: "rejected", code: "busy", message, detail: "connection-limit", user: name };
  }

  /** What to tell a caller who is banned. `undefined` for all others. */
  banOf({ jwt }: Pick<Caller, "jwt">): string | undefined {
    if (jwt?.type !== "signed") return undefined;
    const name = `${jwt.issuer}:${jwt.subject}`;
    return this.isBanned(name) ? `${name} is banned.` : undefined;
  }

  isBanned(name: string): boolean {
    return this.#file?.value.banned.has(name) === true;
  }

  /** See {@link AccessList.quotaOf}. */
  quotaOf(name: string): number | undefined {
    return this.#file?.value.quotaOf(name);
  }

  /** The user that a caller is at the moment. */
  userOf({ token, certificate, jwt }: Caller): User | undefined {
    const list = this.#file?.value;
    if (list === undefined) return UNRESTRICTED;
    if (this.banOf({ jwt }) !== undefined) return undefined;
    if (jwt !== undefined) return endUserOf(list, jwt);
    if (token !== undefined) return list.userOfToken(token);
    const named = certificate === undefined ? undefined : list.users.get(certificate);
    return named === undefined ? list.anonymous : list.effective(named);
  }

  /**
   * Logs and counts a denied operation. Logs an allowed one if it needs `monitor` or `administer`.
   */
  note({ user, caller }: Asker, { name, need }: Guarded, isAllowed: boolean): void {
    if (user === UNRESTRICTED) return;
    if (!isAllowed) this.#parts.complaints.denied(name, caller.address, user.name);
    else if (need === "monitor" || need === "administer") this.#administer(user, caller, name);
  }

  #administer({ name }: User, { address: remote, jwt }: Caller, operation: string): void {
    // End users are unlimited in number and can inherit these permissions from `anonymous`, so they
    // share one name per issuer.
    const user = jwt?.type === "signed" ? `${jwt.issuer}:*` : name;
    const now = this.#parts.now();
    const what = `${user} ${remote} ${operation}`;
    const last = this.#administered.get(what);
    this.#administered.set(what, now);
    if (last !== undefined && now - last < PAUSE_MS) return;
    const event = { event: "administered", user, operation, remote };
    this.#parts.log.info(event, `${user} at ${remote}: ${operation}`);
  }

  #reject({ address }: Caller, message: string, detail?: "token-expired"): Identified {
    this.#parts.complaints.of("unauthorized", address, message);
    return { ...rejected(message), ...(detail && { detail }) };
  }

  /** The users in the access file. */
  get userNames(): readonly string[] {
    return [...(this.#file?.value.users.keys() ?? [])];
  }

  /** See {@link prefixesOwnedBy}. */
  prefixesOwnedBy(name: string): readonly string[] | undefined {
    return this.#file && prefixesOwnedBy(this.#file.value, name);
  }

  /** Of the access file; see {@link AccessList.digest}. */
  get digest(): string | undefined {
    return this.#file?.value.digest;
  }

  /** Calls back when users, permissions or keys have changed: identify all callers again. */
  onChange(listener: () => void): void {
    this.#file?.onChange(listener);
    this.keyring.onWithdrawn(listener);
  }

  close(): void {
    this.#file?.close();
    this.keyring.close();
  }
}

/** Uses the code `role`, because released clients know it and show the message. */
function rejected(message: string): Identified {
  return { type: "rejected", code: "role", message };
}
