import * as Flags from "@oclif/core/flags";
import { escapeInLine } from "@vclock/toolkit/text";

import { examples, EXIT, REQUEST_EXITS, WRITE_DOCUMENT } from "../cli/about.js";
import { VcCommand } from "../cli/command.js";
import { MAY_COUNT_TWICE } from "../cli/failure.js";
import { clientFlags, failOnConflictFlag, keyArg, ttlFlag, optionalArg } from "../cli/flags.js";
import type { Hint } from "../cli/hint.js";
import { commandLine } from "../cli/suggestions.js";
import * as actions from "../keys/actions.js";
import { parseAmount } from "../keys/input.js";
import { ttlOption } from "../keys/ttl.js";

/** `vc add KEY [AMOUNT]` */
export default class Add extends VcCommand {
  static override summary = "Add to a counter, and print its value.";
  static override description =
    "A counter is a key with a whole number. A key that does not exist counts from 0. Several clients can add at the same time, also through servers that cannot reach each other: no addition is lost, and there is no conflict. To set a counter, use vc update.";
  static override examples = examples({
    "Count a visit": "vc add visits",
    "Subtract 5": "vc add stock -5",
    "Count within a minute: the first addition starts the time": "vc add requests:ann --ttl 1m",
    "Count an order once, even if a script runs the command again": "vc add sold 3 --id order-1017",
  });
  static override exits = [EXIT.failOnConflict, ...REQUEST_EXITS, EXIT.notAdded];
  static override documents = { "--json": WRITE_DOCUMENT };
  static override synonyms = ["decr", "incr", "incrby"];
  static override related = ["update", "read"];
  static override args = {
    key: keyArg,
    amount: optionalArg("a whole number; a negative one subtracts [default: 1]"),
  };
  static override flags = {
    ...clientFlags,
    ...ttlFlag,
    id: Flags.string({
      helpGroup: "REQUEST",
      helpValue: "TEXT",
      description:
        "name of the addition, with 8 to 64 characters: it counts once, if you repeat it within the counter's next 256 ids",
    }),
    ...failOnConflictFlag,
  };
  protected override isWrite = true;
  protected override ifUnknown: Hint = MAY_COUNT_TWICE;

  async run(): Promise<void> {
    const { args, flags } = await this.parse(Add, flagsFirst(this.argv));
    const { key } = args;
    this.key = key;
    if (flags.id !== undefined) {
      const again = commandLine(this.ui.view.call, "add", [key, args.amount ?? "1"]);
      this.ifUnknown = `Run the same command again, with the same id. It counts once, unless the counter has had 256 other ids since:  ${again}`;
    }
    const amount = parseAmount(args.amount);
    const options = { ...ttlOption(flags.ttl), id: flags.id };
    const doing = `adding to ${escapeInLine(key)}`;
    const report = await this.act(this.settings(flags), flags, doing, (scope) =>
      actions.add(scope, key, amount, options),
    );
    this.print(report);
  }
}

/** Puts a negative number last, after a double dash: otherwise it would be taken for a flag. */
function flagsFirst(argv: readonly string[]): string[] {
  const at = argv.findIndex((word) => /^-\d+$/.test(word));
  if (at === -1 || argv.includes("--")) return [...argv];
  return [...argv.toSpliced(at, 1), "--", argv[at] as string];
}
