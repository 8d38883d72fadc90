/** Shows a value. Copying or saving it gives the same bytes as `vc read`. */
import type { RawValue, Version } from "../api/types.js";
import { Button } from "../ui/controls.js";
import { CopyButton } from "../ui/copy-button.js";
import { download } from "../ui/download.js";
import { useScrollable } from "../ui/scroll.js";
import { toHex, toPlainText } from "../values/bytes.js";
import { contentOf, fileNameOf } from "../values/file.js";
import { show, typeOf } from "../values/show.js";

export function ValueTools({
  name,
  value,
  of,
}: {
  name: string;
  value: RawValue;
  /** What tells the buttons of several values apart, for screen readers. */
  of: string;
}) {
  const save = () =>
    download(fileNameOf(name, value), "application/octet-stream", contentOf(value));
  return (
    <>
      <CopyButton of={of} text={() => formatForClipboard(value)} />
      <Button look="low" onClick={save}>
        Save as file<span class="hidden"> {of}</span>
      </Button>
    </>
  );
}

/** Bytes that are not text are copied in hexadecimal. */
function formatForClipboard(value: RawValue): string {
  const content = contentOf(value);
  return typeof content === "string" ? content : (toPlainText(content) ?? toHex(content));
}

/** A browser needs seconds to lay out a megabyte. */
const SHOWN_MAX = 20_000;

export function ValueText({ version }: { version: Version }) {
  const { text } = show(version.value);
  const scrollable = useScrollable<HTMLPreElement>();
  return (
    <>
      <pre class={text.length > 80 ? "value long" : "value"} {...scrollable}>
        {text === "" ? "(empty string)" : text.slice(0, SHOWN_MAX)}
      </pre>
      {text.length > SHOWN_MAX ? (
        <p class="small">
          These are the first {SHOWN_MAX.toLocaleString("en")} of {text.length.toLocaleString("en")}{" "}
          characters.
        </p>
      ) : null}
      <span class="small faint">{typeOf(version)}</span>
    </>
  );
}
