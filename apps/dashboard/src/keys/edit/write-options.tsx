/** How a write is made, beyond its value. */
import { useCluster } from "../../api/live.js";
import type { Cluster, Consistency } from "../../api/types.js";
import { Check, Select } from "../../ui/controls.js";

export interface Options {
  readonly server: string;
  readonly consistency: Consistency;
  /** Writes as if the reader had not seen the present value, which is kept beside the new one. */
  readonly isBlind: boolean;
}

export function defaultOptions({ self }: Cluster): Options {
  return { server: self, consistency: "quorum", isBlind: false };
}

interface Props {
  readonly options: Options;
  readonly change: (options: Options) => void;
}

export function WriteOptions({ options, change }: Props) {
  const { site } = useCluster();
  return (
    <details>
      <summary>Write options</summary>
      <div class="stack options">
        {site === undefined ? (
          <Route options={options} change={change} />
        ) : (
          <p class="small faint">
            Any worker passes the update on to the log of the site, which stores it on a majority of
            its servers. So there is no server and no level to choose.
          </p>
        )}
        <Check checked={options.isBlind} change={(isBlind) => change({ ...options, isBlind })}>
          Write as if you had not seen the current value: both are kept, as a conflict
        </Check>
      </div>
    </details>
  );
}

/** Which server gets the write, and how many must have it before the answer. */
function Route({ options, change }: Props) {
  const { members } = useCluster();
  return (
    <div class="fields">
      <label class="field">
        <span>Send to</span>
        <Select value={options.server} change={(server) => change({ ...options, server })}>
          {members.map(({ name, status, isHidden }) => (
            <option key={name} disabled={status === undefined && isHidden !== true}>
              {name}
            </option>
          ))}
        </Select>
      </label>
      <label class="field">
        <span>Wait for</span>
        <Select
          value={options.consistency}
          change={(consistency) => change({ ...options, consistency })}
        >
          <option value="one">one server</option>
          <option value="quorum">a majority</option>
          <option value="all">all servers</option>
        </Select>
      </label>
    </div>
  );
}
