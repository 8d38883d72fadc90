import { dirname, resolve } from "node:path";

import { accessPath, editAccess, readIfPresent } from "../../access/file.js";
import { accessFlags, limitFlag } from "../../access/flags.js";
import {
  discoverKeys,
  issuerOf,
  providerWarning,
  rulesIn,
  withIssuer,
} from "../../access/issuers.js";
import { changed, permissionsOf, ruleLines, userOf } from "../../access/report.js";
import { examples } from "../../cli/about.js";
import { VcCommand } from "../../base/command.js";
import { ConfigError, UsageError } from "../../cli/errors.js";
import { listOption, option, requiredArg } from "../../base/flags.js";
import { commandLine } from "../../cli/suggestions.js";

/** `vc access issuer NAME` */
export default class AccessIssuer extends VcCommand {
  static override summary = "Let the users of an identity provider sign in.";
  static override description =
    "It adds an issuer of JWTs to the access file, which it creates if needed. For an existing issuer, each flag replaces that field. Without --jwks or --key-file, it asks the issuer for the address of its keys. Permissions and limits apply to each end user. In a PREFIX, {sub} is the user's subject, and {claim:NAME} is each value of that claim.";
  static override examples = examples({
    "Give each user private keys":
      "vc access issuer app --issuer https://id.example/ --audience todo --write 'users/{sub}/' --watch 'users/{sub}/'",
    "Let users read the keys of their teams": "vc access issuer app --read 'teams/{claim:org_id}/'",
    "Let only its author change a comment": `vc access issuer app --rules '{"comments/": {"write": "author"}}'`,
  });
  static override documents = {
    "--json":
      '{"name", "issuer", "isNew", "warnings"?: [text]}; issuer is the entry in the access file. Warnings also go to standard error',
  };
  static override related = ["access list", "access test", "doctor"];
  static override args = {
    name: requiredArg("your name for the issuer; its users are NAME:SUBJECT"),
  };
  static override flags = {
    issuer: option("URL", "the claim iss of its tokens; it can have {tenantid}"),
    audience: listOption("APP", "the claim aud must have one of these, as in web,ios"),
    "audience-claim": option("CLAIM", "for tokens without aud: the claim that names the app"),
    "subject-claim": option("CLAIM", "the claim with the user's subject, if that is not sub"),
    tenants: listOption("ID", "with {tenantid}: accept only these tenants"),
    jwks: option("URL", "the address of its public keys"),
    "key-file": option("FILE", "a file with its public keys, relative to the access file"),
    read: listOption("PREFIX", "read these keys"),
    write: listOption("PREFIX", "read, update and delete these keys"),
    list: listOption("PREFIX", "list these keys, without their values"),
    watch: listOption("PREFIX", "watch these keys, with their values"),
    spaces: option("PREFIX", "let users have spaces under this prefix, such as spaces/"),
    rules: option("JSON", "all write rules, by path; they replace the present ones"),
    "requests-per-second": limitFlag("throttle a user above this rate"),
    connections: limitFlag("allow a user this many connections to each server"),
    "storage-bytes": limitFlag("reject writes above this many stored bytes for a user"),
    ...accessFlags,
  };

  protected override changesFiles = true;

  async run(): Promise<void> {
    const { args, flags } = await this.parse(AccessIssuer);
    const { name } = args;
    const { issuer, jwks, "key-file": keyFile } = flags;
    const path = accessPath(flags, process.env);
    const present = issuerOf(readIfPresent(path) ?? { users: {} }, name);
    const isNew = present === undefined;
    if (isNew && (issuer === undefined || flags.audience === undefined))
      throw new UsageError("A new issuer needs --issuer and --audience.");
    if (jwks !== undefined && keyFile !== undefined)
      throw new UsageError("--jwks and --key-file cannot be used together.");
    if (keyFile !== undefined) await checkKeyFile(resolve(dirname(path), keyFile));
    const needsKeys = issuer !== undefined && issuer !== present?.issuer && keyFile === undefined;
    const audiences = splitAtCommas(flags.audience);
    const given = {
      issuer,
      // Servers of earlier releases know only a single audience.
      audience: audiences?.length === 1 ? audiences[0] : audiences,
      audienceClaim: flags["audience-claim"],
      subjectClaim: flags["subject-claim"],
      tenants: splitAtCommas(flags.tenants),
      jwks: jwks ?? (needsKeys ? await discoverKeys(issuer) : undefined),
      keyFile,
      read: flags.read,
      write: flags.write,
      list: flags.list,
      watch: flags.watch,
      spaces: flags.spaces,
      rules: flags.rules === undefined ? undefined : rulesIn(flags.rules),
      requestsPerSecond: flags["requests-per-second"],
      connections: flags.connections,
      storageBytes: flags["storage-bytes"],
    };
    const { document, isNewFile } = await editAccess(path, (file) => ({
      document: withIssuer(file, name, given),
    }));
    const entry = issuerOf(document, name);
    const user = userOf({ users: { [name]: { ...entry } } }, name);
    const { prefixWarnings } = await import("@vclock/server/internal/issuers");
    const warnings = prefixWarnings(name, entry ?? {}).map(
      (each) => `${each.message} ${each.hint}`,
    );
    if (!isNew && entry?.issuer !== present.issuer) warnings.push(providerWarning(name, entry));
    // Even with --json: a script that sets up an issuer would otherwise hide a shared prefix.
    for (const warning of warnings) this.ui.note(this.ui.view.err.yellow(warning));
    this.print({
      document: { name, issuer: entry, isNew, ...(warnings.length > 0 && { warnings }) },
      text: [`each user of ${name} may ${permissionsOf(user)}`, ...ruleLines(name, entry)].join(
        "\n",
      ),
      remarks: [
        `The keys of ${name} are at ${entry?.jwks ?? entry?.keyFile}.`,
        isNewFile
          ? `Created ${path}. Every server needs it:  ${commandLine(this.ui.view.call, "serve")}`
          : changed(path),
      ],
    });
  }
}

function splitAtCommas(words: readonly string[] | undefined): string[] | undefined {
  return words?.flatMap((word) => word.split(","));
}

/** Servers reject an access file whose key file they cannot read. */
async function checkKeyFile(path: string): Promise<void> {
  const { readKeyFile } = await import("@vclock/server/internal/issuers");
  try {
    readKeyFile(path);
  } catch (cause) {
    throw new ConfigError((cause as Error).message, "Check --key-file.", { cause });
  }
}
