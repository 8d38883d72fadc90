/** Mistakes with requests and replies of clients. */
import type { Canary } from "./canary.js";
import * as requests from "./requests.js";
import * as replies from "./replies.js";

export const CLIENTS: readonly Canary[] = [
  {
    name: "contexts ignored",
    breaks: "R-1",
    what: "Treats every client as if it had seen everything at the server: the last write wins.",
    system: requests.CONTEXT_IGNORED,
  },
  {
    name: "contexts emptied",
    breaks: "P-2",
    what: "Treats every client as if it had seen nothing: false conflicts.",
    system: requests.CONTEXT_EMPTIED,
  },
  {
    name: "contexts cut down",
    breaks: "R-1",
    what: "Removes what the server lacks from a context, instead of waiting for it.",
    system: requests.CONTEXT_CUT,
  },
  {
    name: "times not raised",
    breaks: "R-18",
    what: "Gives a version a time that is not later than those of the versions that it supersedes.",
    system: requests.TIMES_NOT_RAISED,
    outside: { unseen: "Histories record no stamps." },
  },
  {
    name: "sessions ignored",
    breaks: "P-4",
    what: "Answers a session without the data that the session has seen.",
    system: requests.SESSION_IGNORED,
  },
  {
    name: "writes acknowledged alone",
    breaks: "P-6",
    what: "Acknowledges writes at `quorum` and `all` when only one disk has them.",
    system: requests.WRITES_ALONE,
    outside: 34,
  },
  {
    name: "quorum reads answered alone",
    breaks: "P-5",
    what: "Answers reads at `quorum` and `all` like those at `one`.",
    system: requests.READS_ALONE,
    simulator: 33,
    outside: 35,
  },
  {
    name: "quorum reads that do not catch up",
    breaks: "P-5",
    what: "Requests the clocks of the others, and answers before it has what they cover.",
    system: requests.ROUND_NOT_AWAITED,
    simulator: 12,
    outside: 12,
  },
  {
    name: "updates at one that ask others",
    breaks: "P-7",
    what: "Handles updates and deletes at `one` like those at `quorum`: an isolated server accepts none.",
    system: requests.NEVER_WRITES_ALONE,
    outside: {
      unseen:
        "The answer says that no peer can be reached, and a history does not say whether that is true. Not found in 200 seeds.",
    },
  },
  {
    name: "reads at one that ask others",
    breaks: "P-7",
    what: "Handles reads at `one` like those at `quorum`: an isolated server answers none.",
    system: requests.NEVER_READS_ALONE,
    outside: {
      unseen:
        "The answer says that no peer can be reached, and a history does not say whether that is true. Not found in 200 seeds.",
    },
  },
  {
    name: "updates applied twice",
    breaks: "P-1",
    what: "Turns one update into two operations.",
    system: requests.APPLIED_TWICE,
  },
  {
    name: "forwarded requests processed twice",
    breaks: "P-1",
    what: "Processes a forwarded request once more.",
    system: requests.FORWARDED_TWICE,
  },
  {
    name: "acknowledgements that cover too much",
    breaks: "trap: an acknowledgement whose context covers unseen siblings",
    what: "Acknowledges a write with a context that covers everything at the server.",
    system: replies.CONTEXT_OF_ALL,
  },
  {
    name: "acknowledgements whose clock lacks the write",
    breaks: "P-4",
    what: "Returns a clock from before the write.",
    system: replies.CLOCK_LACKS_WRITE,
  },
  {
    name: "acknowledgements with the wrong dot",
    breaks: "P-1",
    what: "Returns the dot of the operation before the write.",
    system: replies.NAMES_DOT_BEFORE,
  },
  {
    name: "conflicts not counted",
    breaks: "P-2",
    what: "Counts at most one live version in an acknowledgement.",
    system: replies.COUNTS_ONE,
    outside: {
      unseen: "A history does not record how many siblings an acknowledgement counts.",
    },
  },
  {
    name: "one sibling shown",
    breaks: "P-2",
    what: "Shows one of several siblings.",
    system: replies.SHOWS_ONE,
    outside: 21,
  },
  {
    name: "clocks pruned by size",
    breaks: "trap: clocks pruned by age or size",
    what: "Drops all but two entries of the clocks that readers get.",
    system: replies.CLOCKS_PRUNED,
  },
  {
    name: "answers with the clock of another server",
    breaks: "I-3",
    what: "Shows its own values with the newest clock of any server.",
    system: replies.NEWEST_CLOCK_HEARD,
  },
  {
    name: "a cache that replication does not clear",
    breaks: "P-2",
    what: "Repeats its last answer until one of its own clients writes.",
    system: replies.READ_CACHE,
  },
  {
    name: "reads of what is not durable",
    breaks: "trap: a read that shows what is not yet durable",
    what: "Shows updates that are not durable yet.",
    system: replies.READS_AHEAD,
    outside: 34,
  },
  {
    name: "writes acknowledged before the disk has them",
    breaks: "P-6",
    what: "Acknowledges updates at `one` that are not durable yet.",
    system: replies.ANSWERS_EARLY,
    outside: 21,
  },
  {
    name: "not applied, though applied",
    breaks: "P-8",
    what: "Reports every failed request as not applied.",
    system: replies.DENIES_ALL,
  },
  {
    name: "failed requests never answered",
    breaks: "P-8",
    what: "Answers only successful requests.",
    system: replies.SILENT_ON_ERRORS,
  },
  {
    name: "requests answered twice",
    breaks: "P-8",
    what: "Sends every answer twice.",
    system: replies.ANSWERS_TWICE,
    outside: { unseen: "A client ignores a second answer." },
  },
  {
    name: "listings that skip keys",
    breaks: "P-2",
    what: "Leaves out the last key of each page.",
    system: replies.LISTS_TOO_FEW,
    simulator: 3,
    outside: { unseen: "A history has no listings." },
  },
];
