/**
 * Mistakes in requests for missing data, in their answers, and in the installation of a transfer
 * (R-3, R-4).
 */
import { dotsEqual, VersionVector } from "@vclock/clock";
import type { CarriedContainer, PeerMessage, Pull, Pulled } from "@vclock/protocol";
import type { System } from "../../../src/system.js";
import { broken, containerOf, opened, showing, type Site } from "./broken.js";
import { isNamed, recordKey, tableOf } from "./store-keys.js";
import { spoilt } from "./values.js";

function changingPulled(change: (pulled: Pulled, site: Site) => Pulled): System {
  return broken((site) => ({
    arriving: (message) => (message.type === "pulled" ? change(message, site) : message),
  }));
}

function withContainers(
  pulled: Pulled,
  change: (container: CarriedContainer) => CarriedContainer,
): Pulled {
  return { ...pulled, containers: pulled.containers.map(change) };
}

export const CHUNKS_IN_PLACE: System = changingPulled((pulled) =>
  pulled.part === "chunk" ? { ...pulled, part: "whole" } : pulled,
);

/** Keeps the versions of both servers, superseded or not. */
export const UNITES_CONTAINERS: System = changingPulled((pulled, { disk }) =>
  withContainers(pulled, ({ key, versions }) => {
    const missing = containerOf(disk, key).filter(
      ({ dot }) => !versions.some((other) => dotsEqual(other.dot, dot)),
    );
    return { key, versions: [...versions, ...missing] };
  }),
);

export const PULLS_TWO_SIBLINGS: System = changingPulled((pulled) =>
  withContainers(pulled, ({ key, versions }) => ({ key, versions: versions.slice(-2) })),
);

export const SPOILS_PULLED: System = changingPulled((pulled) =>
  withContainers(pulled, ({ key, versions }) => ({
    key,
    versions: versions.map(({ dot, value }) => ({ dot, value: spoilt(value) })),
  })),
);

export const NOT_EVERY_KEY: System = changingPulled((pulled) => ({ ...pulled, everyKey: false }));

export const HORIZON_NOT_TAKEN: System = changingPulled((pulled) => ({
  ...pulled,
  floor: VersionVector.empty,
}));

/** Uses the newest clock of any peer as the clock of the containers. */
export const CLOCK_AHEAD: System = broken(() => {
  let heard = VersionVector.empty;
  return {
    arriving: (message) => {
      if (message.type === "clock") heard = heard.merge(message.clock);
      if (message.type !== "pulled" || message.part !== "whole") return message;
      return { ...message, clock: message.clock.merge(heard) };
    },
  };
});

/** The source sends its containers with a clock that covers what other servers have. */
export const SOURCE_CLOCK_AHEAD: System = broken(() => {
  let heard = VersionVector.empty;
  return {
    arriving: (message) => {
      if (message.type === "clock") heard = heard.merge(message.clock);
      return message;
    },
    leaving: (message) =>
      message.type === "pulled" && message.part === "whole"
        ? { ...message, clock: message.clock.merge(heard) }
        : message,
  };
});

/** Requests data as if it had everything that its other peers have. */
export const ASKS_TOO_LITTLE: System = broken(() => {
  const heard = new Map<string, VersionVector>();
  return {
    arriving: (message, peer) => {
      if (message.type === "clock") heard.set(peer, message.clock);
      return message;
    },
    leaving: (message, to) => {
      if (message.type !== "pull") return message;
      const others = [...heard].flatMap(([peer, clock]) => (peer === to ? [] : [clock]));
      const ahead = others.reduce((all, clock) => all.merge(clock), message.since);
      return { ...message, since: ahead };
    },
  };
});

export const NEVER_PULLS: System = broken(() => ({
  leaving: (message) => (message.type === "pull" ? undefined : message),
}));

export const NEVER_ANSWERS_PULLS: System = broken(() => ({
  leaving: (message) => (message.type === "pulled" ? undefined : message),
}));

/** Drops all messages of the first other member. */
export const DEAF_TO_ONE: System = broken(({ config }) => {
  const first = config.members.find((member) => member !== config.name);
  return { arriving: (message, peer) => (peer === first ? undefined : message) };
});

/** Treats every reply as the one to its last request, including duplicate and late ones. */
export const STALE_REPLIES: System = broken(() => {
  const asked = new Map<string, Pull>();
  return {
    arriving: (message, peer): PeerMessage => {
      const pull = asked.get(peer);
      return message.type === "pulled" && pull !== undefined
        ? { ...message, request: pull.request }
        : message;
    },
    leaving: (message, to) => {
      if (message.type === "pull") asked.set(to, message);
      return message;
    },
  };
});

/**
 * Sees the staging area only during an installation, so it never clears what an abandoned transfer
 * left there.
 */
export const STAGING_KEPT: System = opened(({ disk }) => ({
  store: showing(disk, {
    range: (range) => {
      const table = tableOf(range.from);
      const isStaged = table === "stage" || table === "stageDeletes";
      return isStaged && disk.get(recordKey("applying")) === undefined ? [] : disk.range(range);
    },
  }),
}));

/** After a crash during the installation of a transfer, serves the incomplete state. */
export const INSTALL_FORGOTTEN: System = opened(({ disk }) => ({
  store: showing(disk, {
    get: (key) => (isNamed(key, "applying") ? undefined : disk.get(key)),
  }),
}));

/**
 * Does not see the parts that an unfinished bootstrap transfer wrote in place, so it never removes
 * them.
 */
export const BOOTSTRAP_KEPT: System = opened(({ disk }) => ({
  store: showing(disk, {
    range: (range) => {
      const isState = ["containers", "versions", "deletes"].includes(tableOf(range.from));
      return isState && disk.get(recordKey("filling")) !== undefined ? [] : disk.range(range);
    },
  }),
}));

/** After a crash during a bootstrap transfer, treats its parts as the complete state. */
export const BOOTSTRAP_FORGOTTEN: System = opened(({ disk }) => ({
  store: showing(disk, {
    get: (key) => (isNamed(key, "filling") ? undefined : disk.get(key)),
  }),
}));
