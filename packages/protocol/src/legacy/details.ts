/**
 * Recognises the errors of older servers, which send no `detail`. This is the only code that reads
 * the text of our own errors.
 *
 * Older clients match the same sentences, so servers must keep them.
 */
import type { ErrorReply } from "../messages/client-messages.js";
import type { DetailCode } from "../messages/detail.js";
import type { Refusal } from "../messages/hello.js";

/**
 * Each is anchored, because a message may have a key, which can be any text. An update of several
 * keys puts the key first, so its errors are anchored at the end.
 */
type Sentences = Readonly<Partial<Record<DetailCode, RegExp>>>;
type Reported = Pick<ErrorReply | Refusal, "message" | "detail">;

/**
 * Even a server with details sends these without one: a reply that another worker has forwarded, or
 * a refusal before the client's hello.
 */
const OF_ANY_RELEASE: Sentences = {
  "in-conflict": /(?:^|: )(?:merged )?the (?:key|siblings) [^":]*: resolve the conflict first$/,
  "not-a-counter": /(?:^|: )the key has a value that is not a whole number[^":]*$/,
  "counter-overflow": /(?:^|: )a counter cannot go beyond[^":]*$/,
  "part-unavailable": /^part \d+ is unavailable/,
  "log-unconfirmed": /^the log did not confirm|^\S+ did not get the update back from the log /,
  "log-full": /^NATS has no room/,
  "tls-required": /^This port requires TLS|^\S+ does not use TLS/,
};

const OF_OLDER_RELEASES: Sentences = {
  "no-keep-ttl": /^servers keep values of this form for themselves$/,
  "client-limit": /^\S+ has reached its limit of clients/,
  "connection-limit": /^(?<user>[\w.@-]+) has reached its limit of connections/,
  "no-secret": /^\S+ has not proved that it knows the cluster's secret/,
  "no-certificate": /^\S+ has not shown a certificate/,
  "name-taken": /^\S+ is already running as/,
};

/** How servers of all releases refuse a reserved value. */
export const RESERVED_MESSAGE = "values of this form are reserved for servers";

/** Whether a server has refused a value of the reserved form, as older ones do with a batch. */
export function refusesReserved({ message }: Pick<Reported, "message">): boolean {
  // oxlint-disable-next-line vclock/no-error-text -- older servers send nothing else
  return message.includes(RESERVED_MESSAGE);
}

/**
 * Older servers take the key of a profile or a step-down for that of a member. Newer ones refuse a
 * step-down while they hold an older format.
 */
const LACKS_SPACE_FEATURE =
  /^"(?:\.stepped-down|[^"]+\/profile)" is not the name of an end user|^step-downs and deletions of spaces need format/;

/** Whether a server has refused a profile or a step-down only because it needs an upgrade. */
export function lacksSpaceFeature({ message }: Pick<Reported, "message">): boolean {
  // oxlint-disable-next-line vclock/no-error-text -- older servers send nothing else
  return LACKS_SPACE_FEATURE.test(message);
}

/** Adds the `detail` that a server of this release would have sent, unless the error has one. */
export function withDetail<E extends Reported>(error: E): E {
  if (error.detail !== undefined) return error;
  for (const [detail, sentence] of Object.entries({ ...OF_ANY_RELEASE, ...OF_OLDER_RELEASES })) {
    // oxlint-disable-next-line vclock/no-error-text -- older servers send nothing else
    const match = sentence.exec(error.message);
    if (match !== null) return { ...error, detail, ...match.groups };
  }
  return error;
}
