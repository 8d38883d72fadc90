/**
 * oclif's `Config` for a command that runs directly: has what the command needs, and does not load
 * manifests or plugins.
 */
import { Config } from "@oclif/core/config";

export class BareConfig extends Config {
  constructor(root: string, name: string, version: string, userAgent: string) {
    super({ root });
    Object.assign(this, { root, name, version, userAgent });
    this.bin = "vc";
    this.topicSeparator = " ";
    this.pjson = { name, version, oclif: {} };
  }

  override async runHook(): Promise<{ readonly failures: []; readonly successes: [] }> {
    return { failures: [], successes: [] };
  }
}
