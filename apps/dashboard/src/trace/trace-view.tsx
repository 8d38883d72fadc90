/** The live space–time diagram, or that of a log. */
import { count } from "@vclock/toolkit/text";
import type { TraceEvent } from "@vclock/trace";
import { useEffect, useState } from "preact/hooks";
import { useCluster } from "../api/live.js";
import type { Cluster } from "../api/types.js";
import { hostClass } from "../ui/hosts.js";
import { GuideLink } from "../ui/guide-link.js";
import { Diagram } from "./diagram.js";
import { Empty, Untraced } from "./empty.js";
import { FEED_DRAWN_MAX, FEED_EVENTS_MAX, type LiveFeed } from "./feed.js";
import { ZOOM_DEFAULT, ZOOMS } from "./geometry.js";
import { LogFailure, LogNote, LogReading } from "./log/log-note.js";
import { type Filter, idOf, type Picture, relationOf, SHOW_ALL } from "./model.js";
import { Panel } from "./panel.js";
import { Toolbar } from "./toolbar.js";
import { useLog } from "./log/use-log.js";
import { usePicture } from "./use-picture.js";

interface Props {
  readonly feed: LiveFeed;
  /** False while the reader looks at another view. */
  readonly isShown: boolean;
  /** A key, if the reader came here to see its events. */
  readonly about: string | undefined;
}

export function TraceView({ feed, isShown, about = "" }: Props) {
  const [filter, setFilter] = useState<Filter>(SHOW_ALL);
  useEffect(() => {
    if (about !== "") setFilter({ search: about, isBrief: false });
  }, [about]);
  const [zoom, setZoom] = useState(ZOOM_DEFAULT);
  const [isFollowing, setFollowing] = useState(true);
  const [pointed, setPointed] = useState<string>();
  const [ids, setIds] = useState<readonly string[]>([]);
  const [isOver, setOver] = useState(false);
  const forget = () => {
    setIds([]);
    setPointed(undefined);
  };
  const state = useLog(filter, () => {
    forget();
    setFilter(SHOW_ALL);
    setFollowing(true);
  });
  const { log, reading, failure, open, close } = state;
  const isLive = log === undefined;
  const picture = usePicture(feed, {
    log: log?.window.events,
    filter,
    isPaused: !isFollowing,
    isShown,
  });
  const [a, b] = ids.map((id) => picture.find(id));
  const chosen = [a, b].filter((event) => event !== undefined);
  const path = a === undefined || b === undefined ? [] : relationOf(picture.execution, a, b).path;
  const cursor = pointed === undefined ? undefined : picture.find(pointed);
  const colourOf = colours(useCluster(), isLive, picture.layout.hosts);
  const choose = (event: TraceEvent) => {
    const id = idOf(picture.sourceOf(event));
    setPointed(id);
    setIds(ids.length === 1 && ids[0] !== id ? [...ids, id] : [id]);
    setFollowing(false);
  };
  return (
    <div
      class={isOver ? "trace over" : "trace"}
      hidden={!isShown}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={(event) => {
        event.preventDefault();
        setOver(false);
        const [file] = event.dataTransfer?.files ?? [];
        if (file !== undefined) open(file);
      }}
    >
      <section class="card stack">
        <h2 class="hidden">Space–time diagram</h2>
        <Toolbar
          {...{ picture, path, filter, setFilter, zoom, setZoom, open, isLive }}
          isPaused={!isFollowing}
          setPaused={(isPaused) => setFollowing(!isPaused)}
        />
        {failure === undefined ? null : <LogFailure {...{ failure, open, close }} />}
        {reading === undefined ? null : <LogReading reading={reading} close={close} />}
        {log === undefined ? <Untraced /> : <LogNote {...state} log={log} />}
        {picture.execution.size === 0 ? (
          <Empty isFiltered={picture.hidden > 0 || log !== undefined} />
        ) : (
          <Diagram
            key={log === undefined ? "live" : `${log.window.execution} ${log.window.first}`}
            {...{ picture, colourOf, chosen, path, cursor, setFollowing, choose }}
            isLive={isLive}
            isFollowing={isFollowing && isLive}
            row={ZOOMS[zoom] ?? 26}
            point={(event) => setPointed(idOf(picture.sourceOf(event)))}
            forget={() => setIds([])}
          />
        )}
        <p class="small faint">
          {countText(picture, isLive && isFollowing)} Time runs downwards. An arrow is a message.{" "}
          {isLive ? "■ an update, ◆ a conflict or its resolution, ● everything else. " : ""}
          Drop a log file here to read it. It stays in your browser.{" "}
          <GuideLink section="trace">How to read this diagram</GuideLink>
        </p>
      </section>
      <Panel {...{ picture, cursor, colourOf, a, b }} forget={() => setIds([])} />
    </div>
  );
}

function countText({ execution: { size }, hidden }: Picture, isFollowing: boolean): string {
  const filtered = hidden > 0 ? `, ${hidden.toLocaleString("en")} hidden by the filter` : "";
  const more = `; pause to look through the latest ${FEED_EVENTS_MAX.toLocaleString("en")}`;
  return `${count(size, "event")} drawn${filtered}${isFollowing && size >= FEED_DRAWN_MAX ? more : ""}.`;
}

/** Our servers have their own colours, the hosts of a log get them in turn. */
function colours(cluster: Cluster, isLive: boolean, hosts: readonly string[]) {
  const columns = new Map(hosts.map((host, column) => [host, column]));
  return (host: string): string => {
    if (!isLive) return `h${(columns.get(host) ?? 0) % 10}`;
    return hostClass(cluster, host.replace(/ \(\d+\)$/, ""));
  };
}
