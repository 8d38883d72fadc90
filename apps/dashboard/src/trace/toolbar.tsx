import { toShiViz, toSvg, type TraceEvent } from "@vclock/trace";
import { useRef } from "preact/hooks";
import { Button, Check, Input } from "../ui/controls.js";
import { download } from "../ui/download.js";
import { ZOOMS } from "./geometry.js";
import type { Filter, Picture } from "./model.js";

interface ToolbarProps {
  readonly picture: Picture;
  readonly path: readonly TraceEvent[];
  readonly filter: Filter;
  readonly setFilter: (filter: Filter) => void;
  readonly zoom: number;
  readonly setZoom: (zoom: number) => void;
  readonly isPaused: boolean;
  readonly setPaused: (isPaused: boolean) => void;
  readonly open: (file: File) => void;
  /**
   * Whether these are our servers' events; those of a log stand still, have no kinds, and may have
   * no keys.
   */
  readonly isLive: boolean;
}

export function Toolbar(props: ToolbarProps) {
  const { filter, setFilter, zoom, setZoom, isPaused, setPaused, isLive } = props;
  return (
    <div class="row toolbar">
      {!isLive ? null : (
        <Button aria-pressed={isPaused} onClick={() => setPaused(!isPaused)}>
          {isPaused ? "▶ Resume" : "❚❚ Pause"}
        </Button>
      )}
      <div class="row" role="group" aria-label="Zoom">
        <Button disabled={zoom === 0} onClick={() => setZoom(zoom - 1)}>
          −<span class="hidden">Zoom out</span>
        </Button>
        <Button disabled={zoom === ZOOMS.length - 1} onClick={() => setZoom(zoom + 1)}>
          +<span class="hidden">Zoom in</span>
        </Button>
      </div>
      <Input
        class="input search"
        type="search"
        aria-label={isLive ? "Show only a key" : "Show only events with this text"}
        placeholder={isLive ? "key" : "text"}
        value={filter.search}
        change={(search) => setFilter({ ...filter, search })}
      />
      {isLive ? (
        <Check checked={filter.isBrief} change={(isBrief) => setFilter({ ...filter, isBrief })}>
          updates only
        </Check>
      ) : null}
      <span class="grow" />
      <Exports {...props} />
    </div>
  );
}

function Exports({ picture: { execution }, path, open }: ToolbarProps) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button
        disabled={execution.size === 0}
        onClick={() => {
          const theme = document.documentElement.dataset["theme"] === "dark" ? "dark" : "light";
          download("trace.svg", "image/svg+xml", toSvg(execution, { theme, highlight: path }));
        }}
      >
        SVG
      </Button>
      <Button
        disabled={execution.size === 0}
        onClick={() => download("trace.shiviz.log", "text/plain", toShiViz(execution))}
      >
        ShiViz log
      </Button>
      <Button onClick={() => input.current?.click()}>Open a log…</Button>
      <input
        ref={input}
        class="hidden"
        type="file"
        tabIndex={-1}
        aria-label="A log to read"
        onChange={(event) => {
          const [file] = event.currentTarget.files ?? [];
          if (file !== undefined) open(file);
          event.currentTarget.value = "";
        }}
      />
    </>
  );
}
