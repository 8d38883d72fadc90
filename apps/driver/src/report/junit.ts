/**
 * JUnit's XML for build servers. There is no standard; Jenkins, GitLab and GitHub Actions all read
 * this part of it.
 */

export interface JUnitCase {
  readonly name: string;
  /** The file to look at when it fails. */
  readonly file?: string;
  readonly elapsedMs: number;
  readonly outcome: "passed" | "failed" | "skipped";
  readonly failure?: {
    /** One line. */
    readonly message: string;
    /** The error's code. */
    readonly type: string;
    /** The whole report. */
    readonly text: string;
  };
}

/**
 * A document with one suite.
 *
 * @param elapsedMs the whole time; cases may have run at the same time
 */
export function junitDocument(cases: readonly JUnitCase[], elapsedMs: number): string {
  const of = (outcome: JUnitCase["outcome"]): number =>
    cases.filter((each) => each.outcome === outcome).length;
  const counts = `tests="${cases.length}" failures="${of("failed")}" skipped="${of("skipped")}" time="${seconds(elapsedMs)}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="vc-driver" ${counts}>`,
    `  <testsuite name="vc-driver" ${counts}>`,
    ...cases.map(testCase),
    "  </testsuite>",
    "</testsuites>",
    "",
  ].join("\n");
}

function testCase({ name, file, elapsedMs, outcome, failure }: JUnitCase): string {
  const where = file === undefined ? "" : ` file="${escaped(file)}"`;
  const open = `    <testcase name="${escaped(name)}" classname="vc-driver"${where} time="${seconds(elapsedMs)}"`;
  if (outcome === "skipped") return `${open}><skipped/></testcase>`;
  if (failure === undefined) return `${open}/>`;
  const attributes = `message="${escaped(failure.message)}" type="${escaped(failure.type)}"`;
  const text = escaped(failure.text).replaceAll("&#10;", "\n");
  return `${open}>\n      <failure ${attributes}>${text}</failure>\n    </testcase>`;
}

function seconds(ms: number): string {
  return (ms / 1_000).toFixed(3);
}

const ENTITIES: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "\t": "&#9;",
  "\n": "&#10;",
  "\r": "&#13;",
};

/** Escapes text for XML. Characters that XML cannot express become U+FFFD. */
export function escaped(text: string): string {
  return text
    .replaceAll(/[^\t\n\r\u{20}-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/gu, "\u{FFFD}")
    .replaceAll(/[&<>"\t\n\r]/g, (character) => ENTITIES[character] ?? character);
}
