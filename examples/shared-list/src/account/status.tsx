import { useStatus } from "@vclock/local/react";
import { type ReactNode, useEffect } from "react";
import type { Session } from "../sync.js";
import { toast } from "../ui/toast.js";

const RESTORED =
  "The server was restored from a backup. This device sends your newer changes back.";

export function Status({ session }: { session: Session }): ReactNode {
  const { online, unsaved, error, progress } = useStatus(session.local);
  const state = online ? "Online" : progress && !error ? "Syncing" : "Offline";
  return (
    <output className={state.toLowerCase()} title={error?.message}>
      {state} {unsaved && unsaved.waiting > 0 && `· ${unsaved.waiting} to sync`}
    </output>
  );
}

/** What the user should know: a long download, a full quota, rejected changes, a restore. */
export function Notices({ session: { local, files } }: { session: Session }): ReactNode {
  const { error, progress, rejected, unsaved } = useStatus(local);
  useEffect(() => local.onEvent(({ type }) => type === "reset" && toast(RESTORED)), [local]);
  const discard = async (): Promise<void> => {
    for (const { id } of await local.rejected()) await local.discard(id);
    for (const { file, isFailed } of files.pending) if (isFailed) await files.discard(file);
  };
  return (
    <>
      {progress && (
        <label className="download">
          Downloading: {(progress.bytes / 1_000_000).toFixed(1)} MB <progress />
        </label>
      )}
      {error?.detail === "outdated" && (
        <p className="notice" role="alert">
          This app was updated in another tab.
          <button onClick={() => location.reload()}>Reload</button>
        </p>
      )}
      {unsaved?.isAtQuota && (
        <p className="notice" role="alert">
          Your storage is full. Your changes wait on this device until you remove some photos.
        </p>
      )}
      {(error?.detail === "lost-role" || error?.detail === "lost-removal") && (
        <p className="notice" role="alert">
          The server was restored. Some of your changes wait until an admin has checked the members.
        </p>
      )}
      {(rejected > 0 || files.pending.some(({ isFailed }) => isFailed)) && (
        <p className="notice" role="alert">
          The server did not accept some of your changes.
          <button onClick={discard}>Discard them</button>
        </p>
      )}
    </>
  );
}
