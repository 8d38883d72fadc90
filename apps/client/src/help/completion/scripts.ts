/**
 * Completion scripts. They include all commands, flags and values. Only for names of servers do
 * they run `vc`.
 */
import { firstWords, type CommandWords, type FirstWord, type FlagWords } from "./words.js";

export const SHELLS = ["bash", "zsh", "fish"] as const;
export type Shell = (typeof SHELLS)[number];

/** The command that installs the script. */
export const SET_UP: Readonly<Record<Shell, string>> = {
  bash: `vc completion bash >> ~/.bash_completion`,
  zsh: `vc completion zsh > "\${fpath[1]}/_vc"`,
  fish: `vc completion fish > ~/.config/fish/completions/vc.fish`,
};

export function completionScript(
  shell: Shell,
  bin: string,
  commands: readonly CommandWords[],
): string {
  return { bash, zsh, fish }[shell](bin, commands);
}

/** Prints the names of the servers. */
function serversOf(bin: string): string {
  return `$(${bin} completion --servers 2>/dev/null)`;
}

function topicsOf(first: readonly FirstWord[]): readonly FirstWord[] {
  return first.filter(({ actions }) => actions.length > 0);
}

function bash(bin: string, commands: readonly CommandWords[]): string {
  const first = firstWords(commands);
  const topics = topicsOf(first).map(
    ({ word, actions }) => `    ${word})
      if [ "$COMP_CWORD" -eq 2 ]; then COMPREPLY=($(compgen -W ${quote(actions.join(" "))} -- "$cur")); return; fi
      command="$command \${COMP_WORDS[2]}" ;;
`,
  );
  const values = commands.flatMap(({ name, flags }) =>
    flags
      .filter(({ takesValue }) => takesValue)
      .map((flag) => `    ${quote(name)}:--${flag.name}) words=${bashValues(bin, flag)} ;;`),
  );
  const rest = commands.map(({ name, flags, values }) => {
    const long = flags.map((flag) => `--${flag.name}`);
    return `    ${quote(name)}:*) words=${quote([...values, ...long].join(" "))} ;;`;
  });
  return `# bash completion for ${bin}
_${bin}() {
  local cur=\${COMP_WORDS[COMP_CWORD]} prev=\${COMP_WORDS[COMP_CWORD-1]} words=
  COMPREPLY=()
  # --flag=value comes as three words.
  if [ "$cur" = "=" ]; then cur=
  elif [ "$prev" = "=" ]; then prev=\${COMP_WORDS[COMP_CWORD-2]}
  fi
  local command=\${COMP_WORDS[1]}
  if [ "$COMP_CWORD" -gt 1 ]; then case "$command" in
${topics.join("")}  esac fi
  if [ "$COMP_CWORD" -eq 1 ]; then
    words=${quote(first.map(({ word }) => word).join(" "))}
  else case "$command:$prev" in
${[...values, ...rest].join("\n")}
  esac fi
  COMPREPLY=($(compgen -W "$words" -- "$cur"))
}
complete -o default -F _${bin} ${bin}
`;
}

/** Without values, bash completes files. */
function bashValues(bin: string, { values, isServer }: FlagWords): string {
  return isServer ? serversOf(bin) : quote(values.join(" "));
}

function zsh(bin: string, commands: readonly CommandWords[]): string {
  const first = firstWords(commands);
  const described = first.map(({ word, summary }) => quote(`${word}:${summary}`));
  const topics = topicsOf(first).map(
    ({ word, actions }) => `    ${word})
      if (( CURRENT == 2 )); then compadd -- ${actions.join(" ")}; return; fi
      command="$command $words[2]"
      shift words
      (( CURRENT-- )) ;;
`,
  );
  const cases = commands.map(({ name, flags, values }) => {
    const specs = flags.map((flag) => zshFlag(bin, flag));
    const rest = quote(values.length > 0 ? `*: :(${values.join(" ")})` : "*: :_default");
    return `    ${quote(name)}) _arguments -s ${[...specs, rest].join(" \\\n      ")} ;;`;
  });
  return `#compdef ${bin}
_${bin}() {
  if (( CURRENT == 2 )); then
    local -a commands=(
      ${described.join("\n      ")}
    )
    _describe command commands
    return
  fi
  shift words
  (( CURRENT-- ))
  local command=$words[1]
  case $command in
${topics.join("")}  esac
  case $command in
${cases.join("\n")}
  esac
}
if [ "$funcstack[1]" = "_${bin}" ]; then _${bin} "$@"; else compdef _${bin} ${bin}; fi
`;
}

function zshFlag(bin: string, { name, summary, takesValue, values, isServer }: FlagWords): string {
  const about = summary.replaceAll(/[[\]:\\]/g, String.raw`\$&`);
  if (!takesValue) return quote(`--${name}[${about}]`);
  const action = isServer
    ? `{compadd -- ${serversOf(bin)}}`
    : values.length > 0
      ? `(${values.join(" ")})`
      : "_default";
  return quote(`--${name}=[${about}]:value:${action}`);
}

function fish(bin: string, commands: readonly CommandWords[]): string {
  const first = firstWords(commands);
  const words = first.map(
    ({ word, summary }) =>
      `complete -c ${bin} -n __fish_use_subcommand -f -a ${word} -d ${quote(summary)}`,
  );
  const topics = topicsOf(first).map(({ word, actions }) => {
    const all = actions.join(" ");
    const when = quote(`${fishSeen(word)}; and not __fish_seen_subcommand_from ${all}`);
    return `complete -c ${bin} -n ${when} -f -a ${quote(all)}`;
  });
  const lines = commands.flatMap((command) => [
    ...(command.values.length === 0
      ? []
      : [
          `complete -c ${bin} -n ${quote(fishSeen(command.name))} -f -a ${quote(command.values.join(" "))}`,
        ]),
    ...command.flags.map((flag) => fishFlag(bin, command.name, flag)),
  ]);
  return `# fish completion for ${bin}\n${[...words, ...topics, ...lines].join("\n")}\n`;
}

/** True after this command: all its words were seen. */
function fishSeen(command: string): string {
  const seen = command.split(" ").map((word) => `__fish_seen_subcommand_from ${word}`);
  return seen.join("; and ");
}

function fishFlag(bin: string, command: string, flag: FlagWords): string {
  const short = flag.char === undefined ? "" : ` -s ${flag.char}`;
  const value = flag.isServer
    ? ` -x -a ${quote(`(${bin} completion --servers 2>/dev/null)`)}`
    : flag.values.length > 0
      ? ` -x -a ${quote(flag.values.join(" "))}`
      : flag.takesValue
        ? " -r"
        : "";
  const when = quote(fishSeen(command));
  return `complete -c ${bin} -n ${when} -l ${flag.name}${short}${value} -d ${quote(flag.summary)}`;
}

/** In single quotes, which work the same in all three shells. */
function quote(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
