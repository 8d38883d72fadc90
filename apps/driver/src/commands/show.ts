import { loadScenarios } from "../scenario/files.js";
import { scenarioStory } from "../report/story.js";
import { DriverCommand, examples } from "./base.js";

export class Show extends DriverCommand {
  static override summary = "Print scenarios in words, without playing them.";
  static override description = `Also checks the files: each mistake is reported with its file and line. \
Without FILES, prints all built-in scenarios.`;
  static override usage = "show [FILES...]";
  static override strict = false;
  static override examples = examples({
    "Print all built-in scenarios": "show",
    "Check a file before playing it": "show my.yaml",
  });

  async run(): Promise<void> {
    const { argv } = await this.parse(Show);
    const stories = loadScenarios(argv as string[]).map((each) => scenarioStory(each, this.paint));
    this.log(stories.join("\n"));
  }
}
