import type { Progress } from "@vclock/local";
import { type ReactNode, useEffect, useState } from "react";
import { local } from "./sync.js";

/** Servers do not report the size of a prefix in advance, so the bar has no end. */
export function Download({ progress }: { progress: Progress }): ReactNode {
  const megabytes = (progress.bytes / 1_000_000).toFixed(1);
  return (
    <label className="download">
      Downloading the list: {progress.keys.toLocaleString()} items, {megabytes} MB
      <progress />
    </label>
  );
}

/** Only informs the user. The option `afterReset` in sync.ts sends the items. */
export function RestoreNotice(): ReactNode {
  const [isShown, setShown] = useState(false);
  useEffect(() => local.onEvent((event) => event.type === "reset" && setShown(true)), []);
  if (!isShown) return null;
  return (
    <p role="alert">
      The server was restored from a backup. This browser sends your newer items back.
      <button onClick={() => setShown(false)}>Dismiss</button>
    </p>
  );
}
