/**
 * The rules, in the order of the report: what each demands, and why it is skipped when the history
 * lacks data.
 */
export const RULES = {
  "unique-dots": {
    demands: "a dot names one write of one key, and occurs once in a reply",
    lacks: "no operation has a dot",
  },
  "dots-in-order": {
    demands:
      "of two writes of a node, the one that began after the other was acknowledged has the greater dot",
    lacks: "no two acknowledged writes of one node have dots",
  },
  "no-thin-air": {
    demands: "each value read was written to that key by an update that had begun",
    lacks: "no read was answered",
  },
  "failed-means-failed": {
    demands: "no read shows a write whose outcome is failed",
    lacks: "no update with a value failed",
  },
  "no-lost-update": {
    demands:
      "a read shows every version that its clock covers, unless a covered write supersedes it",
    lacks: "no read has a clock, and dots or distinct values",
  },
  "no-false-conflict": {
    demands: "a read shows no version that a covered write supersedes",
    lacks: "no read has dots or distinct values of writes with contexts",
  },
  "clock-covers-values": {
    demands: "the clock of a read covers every version shown",
    lacks: "no read has a clock, and dots or distinct values",
  },
  "no-resurrection": {
    demands: "a version that was covered but not shown never returns under a greater clock",
    lacks: "no read has a clock, and dots or distinct values",
  },
  "same-clock-same-values": {
    demands: "reads of a key at equal clocks show the same versions",
    lacks: "no two reads of a key have equal clocks",
  },
  "deletes-take-effect": {
    demands: "if a delete found nothing, it had seen no version that was live",
    lacks: "no delete with a clock found nothing",
  },
  "acknowledgement-covers-only-what-was-seen": {
    demands: "the context of an acknowledgement is the given context plus the write's own dot",
    lacks: "no write has both a context and an acknowledgement with one",
  },
  "exact-write": {
    demands:
      "the clock of an acknowledgement covers the write and its context; without a given context, that is a cut that ends in the write's dot",
    lacks: "no acknowledgement has a context or a clock",
  },
  "causal-reads": {
    demands: "a clock that covers a write covers everything that the write depends on, in all keys",
    lacks: "no two operations have clocks, contexts and dots",
  },
  "monotonic-writes": {
    demands: "a clock that covers a write covers the earlier writes of its session",
    lacks: "no session with this guarantee writes twice with dots",
  },
  "writes-follow-reads": {
    demands: "a clock that covers a write covers what its session had read before",
    lacks: "no session with this guarantee writes after a read, with clocks and dots",
  },
  "known-events": {
    demands: "a clock counts only writes that had begun",
    lacks: "no answer has a clock",
  },
  "answers-cover-session": {
    demands: "the clock of a reply covers the session's clock from the request",
    lacks: "no answered request has a session clock",
  },
  "read-your-writes": {
    demands: "a read covers the earlier acknowledged writes of its session",
    lacks: "no session with this guarantee reads after a write, with clocks and dots",
  },
  "monotonic-reads": {
    demands: "a read covers what its session had read before",
    lacks: "no session with this guarantee reads twice with clocks",
  },
  "server-clock-never-goes-back": {
    demands: "the clock of a server's reply covers those of its earlier replies",
    lacks: "no server has two answers with clocks, or disks were lost",
  },
  "quorum-visibility": {
    demands:
      "a read at level quorum or all covers every write acknowledged at these levels before it began",
    lacks: "no read with a clock follows a write with a dot, both at level quorum or all",
  },
  survival: {
    demands: "final reads show every acknowledged write, or a version that supersedes it",
    lacks: "no final read follows an acknowledged write",
  },
  "seen-survives": {
    demands: "the clocks of final reads cover the clocks of all earlier replies",
    lacks: "no final read with a clock follows another answer with one, or disks were lost",
  },
  convergence: {
    demands: "final reads of a key show the same versions",
    lacks: "no key has two final reads",
  },
  "metadata-bounds": {
    demands:
      "a clock has no more servers than exist, an acknowledgement adds at most one dot, and a key has at most one sibling for each update",
    lacks: "no answer has a clock or values",
  },
};

export type Rule = keyof typeof RULES;

const ON_VERSIONS: ReadonlySet<Rule> = new Set<Rule>([
  "no-false-conflict",
  "clock-covers-values",
  "no-resurrection",
  "same-clock-same-values",
]);

/** Rules that hold even if dots were issued twice, as after an old disk was restored. */
export const SOUND_AFTER_RESTORE: ReadonlySet<Rule> = new Set<Rule>([
  "no-thin-air",
  "failed-means-failed",
  "acknowledgement-covers-only-what-was-seen",
  "exact-write",
  "answers-cover-session",
  "survival",
  "convergence",
  "metadata-bounds",
]);

/**
 * For some rules: which others cannot pass once the rule is violated, because they leave out what
 * violates it.
 */
export const LEAVES_UNDECIDED: ReadonlyMap<Rule, ReadonlySet<Rule>> = new Map([
  [
    "unique-dots",
    new Set((Object.keys(RULES) as Rule[]).filter((rule) => !SOUND_AFTER_RESTORE.has(rule))).add(
      "survival",
    ),
  ],
  ["no-thin-air", ON_VERSIONS],
  ["failed-means-failed", ON_VERSIONS],
]);
