import type { Files } from "@vclock/local/files";
import { useStatus } from "@vclock/local/react";
import { type ReactNode, useCallback, useEffect, useSyncExternalStore } from "react";
import type { Session } from "../sync.js";
import { toast } from "../ui/toast.js";

const RESTORED =
  "The server was restored from a backup. This device sends your newer changes back.";

function usePendingFiles(files: Files): Files["pending"] {
  const subscribe = useCallback((changed: () => void) => files.onPending(changed), [files]);
  return useSyncExternalStore(subscribe, () => files.pending);
}

export function Status({ session }: { session: Session }): ReactNode {
  const { online, pending, error, progress } = useStatus(session.local);
  const waiting = pending + usePendingFiles(session.files).length;
  const state = online ? "Online" : progress && !error ? "Syncing" : "Offline";
  return (
    <output className={state.toLowerCase()} title={error?.message}>
      {state} {waiting > 0 && `· ${waiting} to sync`}
    </output>
  );
}

/** What the user should know: a long download, a full quota, rejected changes, a restore. */
export function Notices({ session: { local, files } }: { session: Session }): ReactNode {
  const { error, progress, rejected } = useStatus(local);
  const uploads = usePendingFiles(files);
  const failed = uploads.filter((upload) => upload.isFailed);
  const isFull = [error, ...uploads.map((each) => each.error)].some((e) => e?.detail === "quota");
  useEffect(() => local.onEvent(({ type }) => type === "reset" && toast(RESTORED)), [local]);
  const discard = async (): Promise<void> => {
    for (const { id } of await local.rejected()) await local.discard(id);
    for (const { file } of failed) await files.discard(file);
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
      {isFull && (
        <p className="notice" role="alert">
          Your storage is full. Your changes wait on this device until you remove some photos.
        </p>
      )}
      {(error?.detail === "lost-role" || error?.detail === "lost-removal") && (
        <p className="notice" role="alert">
          The server was restored. Some of your changes wait until an admin has checked the members.
        </p>
      )}
      {rejected + failed.length > 0 && (
        <p className="notice" role="alert">
          The server did not accept some of your changes.
          <button onClick={discard}>Discard them</button>
        </p>
      )}
    </>
  );
}
