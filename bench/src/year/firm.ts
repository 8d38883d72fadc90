/** A server with the projects of one firm. A colleague owns them, and has written all records. */
import { randomUUID } from "node:crypto";
import { collection, transact } from "@vclock/local/records";
import { addMembers } from "@vclock/local/spaces";
import { type Client, connect } from "@vclock/sdk";
import { anySchema } from "../browser/todos.js";
import { type EndUsers, endUsers } from "../systems/end-users.js";
import { TIMEOUT_MS } from "../systems/system.js";
import { Cluster } from "../systems/vclock.js";
import type { Workspace } from "../workspace.js";
import type { Account, Project } from "./inspections.js";
import { type Projects, projectsOf, type Sizes } from "./projects.js";

const OWN = ["users/{sub}/"];
/** `app` has the limits that the manual recommends. `bot` has none, and fills the projects. */
const ISSUERS = {
  app: {
    spaces: "spaces/",
    write: OWN,
    list: OWN,
    watch: OWN,
    storageBytes: 50_000_000,
    requestsPerSecond: 50,
    connections: 20,
  },
  bot: { spaces: "spaces/" },
};
const BACKEND = { write: ["spaces/", "users/"] };
/** As many as fit into one atomic update. */
const RECORDS_AT_ONCE = 140;

interface Parts {
  readonly cluster: Cluster;
  readonly users: EndUsers;
  readonly backend: Client;
  readonly colleague: Client;
}

export class Firm {
  readonly projects: Projects;
  readonly #parts: Parts;
  readonly #filled = new Set<Project>();

  private constructor(parts: Parts, projects: Projects) {
    this.#parts = parts;
    this.projects = projects;
  }

  static async start(workspace: Workspace, sizes: Sizes): Promise<Firm> {
    const users = endUsers(await workspace.folder("access"), ISSUERS, BACKEND);
    const optionsOf = () => ({ accessFile: users.accessFile, dataDir: null });
    const cluster = await Cluster.start(workspace, 1, { optionsOf });
    const options = { servers: cluster.addresses, timeoutMs: TIMEOUT_MS };
    const subject = randomUUID();
    const backend = await connect(options);
    const colleague = await connect({ ...options, token: users.tokenOf("bot", subject) });
    return new Firm({ cluster, users, backend, colleague }, projectsOf(`bot:${subject}`, sizes));
  }

  /** The URL of a page on the server. */
  get url(): string {
    return `http://${this.#parts.cluster.httpAddresses[0]}/healthz`;
  }

  /** Makes a new user, who is a writer in these projects. */
  async addAccount(projects: readonly Project[]): Promise<Account> {
    const subject = randomUUID();
    const account = { subject, token: this.#parts.users.tokenOf("app", subject) };
    for (const project of projects) await this.admit(account, project);
    return account;
  }

  /** A project is written when it gets its first member, so a single case starts sooner. */
  async admit({ subject }: Account, project: Project): Promise<void> {
    await this.fill(project);
    await addMembers(this.#parts.backend, {
      space: project.prefix,
      members: { [`app:${subject}`]: "writer" },
      list: "users/{sub}/spaces/",
      label: `Project ${project.prefix.slice(-6, -2)}`,
    });
  }

  async fill(project: Project): Promise<void> {
    if (this.#filled.has(project)) return;
    this.#filled.add(project);
    await Promise.all([
      this.#insert(`${project.prefix}findings/`, project.findings),
      this.#insert(`${project.prefix}comments/`, project.comments),
    ]);
  }

  /** The colleague changes the title of a finding. */
  async retitle({ prefix }: Project, id: string, title: string): Promise<void> {
    const schema = anySchema<{ title: string }>();
    await collection(this.#parts.colleague, `${prefix}findings/`, { schema }).update(id, { title });
  }

  async close(): Promise<void> {
    await Promise.all([this.#parts.backend.close(), this.#parts.colleague.close()]);
  }

  async #insert(prefix: string, all: readonly object[]): Promise<void> {
    const records = collection(this.#parts.colleague, prefix, { schema: anySchema() });
    for (let at = 0; at < all.length; at += RECORDS_AT_ONCE)
      await transact((tx) => {
        for (const record of all.slice(at, at + RECORDS_AT_ONCE)) tx.insert(records, record);
      });
  }
}
