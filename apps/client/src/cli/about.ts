/**
 * What a command says about itself besides its flags, and the statements that several commands
 * share.
 */

/** An exit code, and when a command ends with it. */
export interface Exit {
  readonly code: number;
  readonly when: string;
}

/**
 * The static fields of a command that oclif copies into its manifest. Help, manual page and
 * suggestions read them there.
 */
export interface About {
  /** Its exit codes, besides those of every command. */
  readonly exits?: readonly Exit[];
  /** What it prints with `--json`, and with flags that change that document. */
  readonly documents?: Readonly<Record<string, string>>;
  /** Its names in other programs. Unlike aliases, they only make `vc` suggest the command. */
  readonly synonyms?: readonly string[];
  /** The commands under "see also". */
  readonly related?: readonly string[];
}

/** Examples in oclif's form, from pairs of a purpose and a command line. */
export function examples(
  pairs: Readonly<Record<string, string>>,
): { description: string; command: string }[] {
  return Object.entries(pairs).map(([description, command]) => ({ description, command }));
}

export const EXIT = {
  fileFailed: { code: 1, when: "a file could not be read or written" },
  backupFailed: { code: 1, when: "the backup was not saved or restored, or is damaged" },
  failOnConflict: {
    code: 3,
    when: "conflict, with --fail-on-conflict; the write still takes effect",
  },
  conflictInPipe: {
    code: 3,
    when: "conflict, if the output is not a terminal and there is no --json",
  },
  noSuchKey: { code: 4, when: "no such key" },
  notAdded: { code: 6, when: "the key is in conflict, so nothing was added" },
} satisfies Record<string, Exit>;

/** The exit codes of every command that sends requests. */
export const REQUEST_EXITS: readonly Exit[] = [
  {
    code: 5,
    when: "unavailable: too few servers answered, or none has caught up with the context; the message says whether a write may still take effect",
  },
  {
    code: 6,
    when: "rejected: you have no permission, the servers belong to another cluster, the value is too large, or the key has too many conflicting values",
  },
];

/** The JSON document of the commands that write one key. */
export const WRITE_DOCUMENT =
  '{"key", "dot", "conflict", "values", "context", "clock", "server", "answered", "unreachable"}; dot is null if nothing was written. add adds "ttlMs" if the counter expires: the remaining TTL in milliseconds. resolve adds "kept": {"dot", "value"} or null, and "replaced": [{"dot", "value"}]';
