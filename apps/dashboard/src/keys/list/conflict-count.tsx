/** How many of the keys that the user may list are in conflict. */
import { readKeys } from "../../api/client.js";
import type { Cluster, Me } from "../../api/types.js";
import { isHidden } from "../../cluster/model.js";
import { conflictsOf } from "../../cluster/site.js";
import { useAnswer } from "../../ui/answer.js";
import { pulseOf } from "../use-reading.js";

const COUNTED_MAX = 100;

export function ConflictCount({ cluster, me }: { cluster: Cluster; me: Me }) {
  if (me.may.list.length === 0) return null;
  const known = conflictsOf(cluster);
  if (known === 0) return null;
  const isAll = me.may.list.includes("");
  if (known !== undefined && isAll) return <Count count={String(known)} />;
  return <Counted cluster={cluster} list={me.may.list} />;
}

/** Of a user who may not list all keys, or not see the status of the servers. */
function Counted({ cluster, list }: { cluster: Cluster; list: readonly string[] }) {
  const [count] = useAnswer<string | undefined>({
    pulse: JSON.stringify([list, pulseOf(cluster)]),
    ask: async () => {
      const found = await readKeys({ conflicts: true, limit: COUNTED_MAX }).catch(() => undefined);
      return found && `${found.keys.length}${found.after === null ? "" : "+"}`;
    },
    isWhole: (count) => !isHidden(cluster) && count !== undefined,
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
