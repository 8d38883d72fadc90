/**
 * The routes for load balancers, monitoring and other members. This family also gets the paths that
 * no other one owns.
 */
import type { ClockDocument } from "./wall-clocks.js";
import { type Call, type Family, json, jsonError, type Reply, route, text } from "./router.js";

/** Load balancers check these with any `Host`, or with none. They show no data. */
const UNGUARDED: ReadonlySet<string> = new Set(["/healthz", "/readyz"]);
/**
 * A batch that takes longer than this makes the server unhealthy. A slow disk may need a while for
 * a large one.
 */
const WRITE_ILL_MS = 60_000;

const routes = [
  route("GET /healthz", { need: "nothing", run: health }),
  route("GET /readyz", { need: "nothing", run: readiness }),
  route("GET /clock", {
    need: "nothing",
    run: ({ services: { settings, wallClock } }) =>
      json(200, { name: settings.name, ...wallClock() } satisfies ClockDocument),
  }),
  route("GET /status", {
    need: "monitor",
    run({ services }) {
      const { literalPrefixes } = services.access;
      return json(200, {
        ...services.describe(),
        missingIssuers: services.usage.missingIssuers(),
        ...(literalPrefixes.length > 0 && { literalPrefixes }),
      });
    },
  }),
  route("GET /metrics", {
    need: "monitor",
    async run({ services }) {
      const { registry } = services.metrics;
      const headers = { "content-type": registry.contentType };
      return { status: 200, headers, body: await registry.metrics() };
    },
  }),
];

export const HEALTH: Family = {
  owns: () => true,
  routes,
  headers: { "cache-control": "no-store", "x-content-type-options": "nosniff" },
  guard({ services, request, path }) {
    if (!UNGUARDED.has(path)) services.guard.checkVisit(request.headers);
  },
  noRoute({ services, method, path }) {
    if (method !== "GET" && method !== "HEAD") {
      return text(405, "GET and HEAD only", { allow: "GET, HEAD" });
    }
    if (path !== "/") return text(404, "no such page");
    // The dashboard is not built.
    return text(200, `${services.settings.name}: ${routes.map((each) => each.path).join(" ")}`);
  },
  formatError: jsonError,
};

/** Any response shows that the event loop is running. */
function health({ services }: Call): Reply {
  const writingMs = services.writingMs();
  if (writingMs === undefined) return text(503, "stopped");
  if (writingMs < WRITE_ILL_MS) return text(200, "ok");
  return text(503, `a write to the disk has taken ${Math.round(writingMs / 1_000)} s so far`);
}

function readiness({ services }: Call): Reply {
  const { phase, storeFull, transfer, peers } = services.status();
  const stopping = services.isStopping();
  const caughtUp = phase !== "catching-up" && services.hasCaughtUp();
  const movedTo = services.departure?.site;
  const ready = phase === "serving" && caughtUp && !stopping && movedTo === undefined;
  return json(ready ? 200 : 503, {
    ready,
    phase: stopping ? "stopping" : phase,
    caughtUp,
    movedTo,
    storeFull,
    transfer,
    peers: peers.map(({ name, up, phase, lag, lead }) => ({ name, up, phase, lag, lead })),
  });
}
