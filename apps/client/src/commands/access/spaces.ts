import { askingOf, askServers } from "../../access/ask-server.js";
import { spacesReport, type UserSpaces } from "../../access/spaces.js";
import { examples, REQUEST_EXITS } from "../../cli/about.js";
import { VcCommand } from "../../base/command.js";
import {
  clusterFlags,
  httpPortsFlag,
  jsonFlag,
  option,
  requestFlags,
  requiredArg,
  signInFlags,
  toggle,
} from "../../base/flags.js";

/** `vc access spaces NAME` */
export default class AccessSpaces extends VcCommand {
  static override summary = "List an end user's spaces, or remove the user from them.";
  static override description =
    "It shows the user's role, their open links and the other members of each space. With --remove, the user loses their roles and their links. An owner steps down first, which gives the admins the owner's rights. Spaces without other members stay the user's. It deletes no data, needs the permission administer, and is safe to repeat.";
  static override examples = examples({
    "List the spaces of ann": "vc access spaces app:ann",
    "Ann leaves the company, and bob takes over where there is no other admin":
      "vc access spaces app:ann --remove --heir app:bob",
  });
  static override exits = REQUEST_EXITS;
  static override documents = {
    "--json":
      '{"user", "spaces": [{"prefix", "role", "isLocked", "members": [{"user", "role"}], "links": N}], "inherited"?: [{"prefix", "wasMember"}]}; inherited is where --heir became an admin',
  };
  static override related = ["access ban", "access erase"];
  static override args = {
    name: requiredArg("the end user: an issuer's name, a colon and a subject"),
  };
  static override flags = {
    remove: toggle("remove the user from these spaces, and withdraw their links"),
    heir: option("USER", "make this user an admin of the spaces that would have none", {
      dependsOn: ["remove"],
    }),
    ...clusterFlags,
    server: requestFlags.server,
    ...httpPortsFlag,
    ...signInFlags,
    ...jsonFlag,
  };

  async run(): Promise<void> {
    const { args, flags } = await this.parse(AccessSpaces);
    const { name: user } = args;
    const { remove, heir } = flags;
    const settings = this.settings(flags);
    this.asked = settings;
    const asking = askingOf(settings, flags["http-ports"]);
    const query = new URLSearchParams(heir === undefined ? { user } : { user, heir }).toString();
    const spaces = await askServers<UserSpaces>(asking, {
      method: remove ? "POST" : "GET",
      path: remove ? `/v1/spaces/remove?${query}` : `/v1/spaces?${query}`,
      purpose: "manage the spaces of a user",
      failure: `No server ${remove ? "finished removing" : "listed the spaces of"} ${user}.`,
    });
    this.print(spacesReport(spaces, this.ui.view, heir));
  }
}
