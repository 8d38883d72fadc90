import * as Flags from "@oclif/core/flags";
import { escapeInLine } from "@vclock/toolkit/text";

import { examples, EXIT, REQUEST_EXITS, WRITE_DOCUMENT } from "../cli/about.js";
import { VcCommand } from "../cli/command.js";
import {
  clientFlags,
  contextFlag,
  failOnConflictFlag,
  keyArg,
  ttlFlag,
  requiredArg,
} from "../cli/flags.js";
import * as actions from "../keys/actions.js";
import { contextOption, standardInput, valueFrom } from "../keys/input.js";
import { ttlOption } from "../keys/ttl.js";

const EMPTY_INPUT = "Standard input was empty, and so is the value.";

/** `vc update KEY VALUE` */
export default class Update extends VcCommand {
  static override summary = "Write a value.";
  static override description =
    "An update replaces the values that its context covers, and no others. Without --context, these are the values that the answering server has. With the context of a read, they are the values that the read returned. With --context none, the update replaces nothing and conflicts with the values that exist.";
  static override examples = examples({
    "Write text": "vc update color blue",
    "Write JSON": "vc update --parse prices '{\"tea\": 3}'",
    "Write a file": "vc update photo - < photo.jpg",
    "Write a value that is deleted after 30 minutes": "vc update session:17 ann --ttl 30m",
    "Change that value, and keep its TTL": "vc update session:17 bob --keep-ttl",
    "Write as if you had not seen the existing value: this causes a conflict":
      "vc update color red --context none",
    "Write a value that begins with a dash": "vc update -- temperature -x",
  });
  static override exits = [EXIT.failOnConflict, ...REQUEST_EXITS];
  static override documents = { "--json": WRITE_DOCUMENT };
  static override synonyms = ["expire", "put", "set", "write"];
  static override related = ["read", "resolve", "context", "add"];
  static override args = {
    key: keyArg,
    value: requiredArg("the text to write, in quotes if it has spaces; - reads standard input"),
  };
  static override flags = {
    ...clientFlags,
    ...contextFlag,
    ...ttlFlag,
    "keep-ttl": Flags.boolean({
      helpGroup: "REQUEST",
      description: "keep the key's TTL; --ttl then applies only if the key has no value",
    }),
    parse: Flags.boolean({ helpGroup: "REQUEST", description: "parse VALUE as JSON" }),
    ...failOnConflictFlag,
  };
  protected override isWrite = true;

  async run(): Promise<void> {
    const { args, flags } = await this.parse(Update);
    this.key = args.key;
    const settings = this.settings(flags);
    const options = {
      ...(await contextOption(flags.context)),
      ...ttlOption(flags.ttl),
      keepTtl: flags["keep-ttl"],
    };
    const value = await valueFrom(args.value, flags.parse, standardInput);
    const report = await this.act(settings, flags, `updating ${escapeInLine(args.key)}`, (scope) =>
      actions.update(scope, args.key, value, options),
    );
    // The command before the pipe may have failed.
    const empty = value === "" && args.value === "-" ? [EMPTY_INPUT] : [];
    this.print({ ...report, remarks: [...(report.remarks ?? []), ...empty] });
  }
}
