/** Says that a key has changed while the reader was editing it, what it is now, and what they can do with their text. */
import { Button } from "../../ui/controls.js";
import { outlookText, presentText } from "./outlook.js";
import type { EditedKey } from "./use-key.js";

interface Props {
  readonly edited: EditedKey;
  /** Whether the write is to replace nothing. */
  readonly isBlind?: boolean;
  /** Writes in place of the latest state. */
  readonly replace?: (() => void) | undefined;
}

export function ChangedNote({ edited: { task, editing }, isBlind = false, replace }: Props) {
  const { reading, news, draft, isOpen, isSettled, load } = editing;
  if (news === undefined) return null;
  const isWriting = isOpen || draft !== undefined;
  return (
    <div class="note warn stack" role="alert">
      <p>
        <strong>{news.key} has changed since you began.</strong>{" "}
        {isWriting ? outlookText(isBlind ? undefined : reading, news) : presentText(news)}
      </p>
      {draft === undefined ? null : (
        <p>To merge your text with the new state, load it. This writes nothing.</p>
      )}
      <div class="row">
        <Button onClick={() => task.run(async () => load())}>Load the new state</Button>
        {replace === undefined || news.versions.length === 0 ? null : (
          <Button disabled={task.isBusy || !isSettled} onClick={replace}>
            Replace the new state
          </Button>
        )}
      </div>
    </div>
  );
}
