/** How many of the keys that the user may list are in conflict. */
import { readKeys } from "../../api/client.js";
import { useCluster } from "../../api/live.js";
import { conflictsOf } from "../../cluster/site.js";
import { useAnswer } from "../../ui/answer.js";
import { useMe } from "../../user/me.js";

const COUNTED_MAX = 100;

export function ConflictCount() {
  const { list } = useMe().may;
  const known = conflictsOf(useCluster());
  if (list.length === 0 || known === 0) return null;
  return known !== undefined && list.includes("") ? <Count count={String(known)} /> : <Counted />;
}

/** Of a user who may not list all keys, or not see the status of the servers. */
function Counted() {
  const [count] = useAnswer<string | undefined>({
    ask: async () => {
      const found = await readKeys({ conflicts: true, limit: COUNTED_MAX }).catch(() => undefined);
      return found && `${found.keys.length}${found.after === null ? "" : "+"}`;
    },
    isWhole: (count) => count !== undefined,
  });
  return count === undefined || count === "0" ? null : <Count count={count} />;
}

function Count({ count }: { count: string }) {
  return (
    <span class="count">
      {count}
      <span class="hidden"> in conflict</span>
    </span>
  );
}
