/** Each breaks one rule of records, text or files. The simulation must find them all. */
import { CausalContext } from "@vclock/clock";
import { isDeletedHead, latestFirst } from "@vclock/protocol/internal";
import { type ReadResult, remove } from "@vclock/sdk";
import { RoutedAccess } from "@vclock/sdk/internal";
import { Housekeeper } from "../../../src/foundation/housekeeper.js";
import type { RecordsMeta } from "../../../src/rules/records/collections.js";
import { RowsOfRecords } from "../../../src/rules/records/removed.js";
import { edit } from "../../../src/device/outbox/edit.js";
import { isRescue, NO_EFFECT } from "../../../src/rules/records/write-back.js";
import { type Change, StateChanges, type Lost, type Row } from "../../../src/device/state.js";
import { isSameValue } from "../../../src/device/view.js";
import { DeviceFoundation } from "../../../src/foundation/device-foundation.js";
import type { Housekeeping, Transaction, Write } from "../../../src/foundation/index.js";
import { Records } from "../../../src/records/collection.js";
import { FieldsView } from "../../../src/records/model/fields.js";
import { Attempt } from "../../../src/records/model/edit-base.js";
import { Engine } from "../../../src/sync/engine.js";
import { type Canary, patch } from "../canaries.js";
import { ADMIN } from "./rules.js";

type Body = (transaction: Transaction) => Promise<unknown>;

/** Replaces some methods of each transaction. */
function transacting(
  methods: (real: Transaction, user: string | undefined) => Partial<Transaction>,
): Canary {
  return patch(
    DeviceFoundation,
    "transact",
    (transact) =>
      function (body: Body, scope) {
        const changed: Body = (real) =>
          body(Object.assign(Object.create(real), methods(real, this.user)));
        return transact.call(this, changed, scope);
      },
  );
}

/** Changes each write of a record. */
function writing(
  change: (write: Write, real: Transaction, user: string | undefined) => Write | Promise<Write>,
): Canary {
  return transacting((real, user) => {
    const changed = (group: readonly Write[]) =>
      Promise.all(group.map(async (write) => change(write, real, user)));
    return {
      writeAll: async (sequences, options) =>
        real.writeAll([await Promise.all(sequences.flat().map(changed))], options),
    };
  });
}

/** Gives each change that a step stores other fields. */
function storing(fields: (change: Change, row: Row) => Partial<Change> | false): Canary {
  return patch(
    StateChanges,
    "setRow",
    (setRow) =>
      function (key, row: Partial<Row>) {
        const changes = row.changes?.map((change) => ({
          ...change,
          ...fields(change, this.row(key)),
        }));
        setRow.call(this, key, { ...row, changes });
      },
  );
}

function forgetting(isForgotten: (lost: Lost, user: string | undefined) => boolean): Canary {
  return patch(
    StateChanges,
    "setRow",
    (setRow) =>
      function (key, row: Partial<Row>) {
        const lost = row.lost?.filter((each) => !isForgotten(each, this.meta.owner.user));
        setRow.call(this, key, { ...row, lost });
      },
  );
}

const doingNothing = (): (() => Promise<void>) => async () => {};

const keepsOnlyShown = writing(([key, value, options]) => {
  const { $values } = Object(value) as { $values?: object[] };
  const shown = $values && {
    ...(value as object),
    $values: $values.filter((each) => !("value" in each)),
  };
  return [key, shown ?? value, options];
});

const readsOneDelete = transacting((real) => ({
  page: async (range, limit) => {
    const page = await real.page(range, limit);
    const withOneDelete = (read: ReadResult<unknown>): ReadResult<unknown> => {
      const [, ...others] = read.versions.filter(
        (each) => each.type === "value" && isDeletedHead(read.key, each.value),
      );
      return {
        ...read,
        versions: read.versions.filter((each) => !others.includes(each)),
      };
    };
    return { ...page, reads: page.reads.map(withOneDelete) };
  },
}));

const rescuesOnlyMissing = storing((change, { versions, changes }) => {
  const others = [...versions, ...changes.filter((each) => !isRescue(each))];
  const isThere = others.some(
    ({ value }) => value && change.value && isSameValue(value, change.value),
  );
  return isRescue(change) && !change.key.endsWith("}") && isThere && NO_EFFECT;
});

const keepsNothing = patch(
  RowsOfRecords,
  "add",
  (add) =>
    function (key, row: Row) {
      add.call(this, key, { ...row, versions: [] });
    },
);

const resendsDeletes = patch(
  StateChanges,
  "setRow",
  (setRow) =>
    function (this: StateChanges, key, row: Partial<Row>) {
      const deletion = this.row(key).versions.find(({ expiresAtMs }) => expiresAtMs);
      setRow.call(this, key, row);
      if (!deletion || !row.versions || this.meta.resets === this.base.meta.resets) return;
      const { value, expiresAtMs } = deletion;
      edit(this, [{ key, value, expiresAtMs, atMs: Date.now(), context: CausalContext.empty }]);
    },
);

function replacingOnlyShown(isMeant: (write: Write) => boolean): Canary {
  return writing(async (write, real) => {
    const [key, value] = write;
    if (!isMeant(write)) return write;
    const { reads } = await real.page({ prefix: key }, 1);
    const [shown] = latestFirst(reads[0]?.versions ?? []);
    return shown ? [key, value, { context: CausalContext.empty.add(shown.dot) }] : write;
  });
}

const savesWholeDraft = patch(
  Records,
  "draft",
  (open) =>
    async function (id: string) {
      const draft = await open.call(this, id);
      const entered = { ...draft.values };
      const set = (fields: object): void => {
        Object.assign(entered, fields);
        draft.set(fields);
      };
      // One field at a time, or the draft would recognise a stale form.
      const save = (): Promise<void> => {
        for (const [field, value] of Object.entries(entered)) draft.set({ [field]: value });
        return draft.save();
      };
      return new Proxy(
        { set, save },
        { get: (own, name) => Reflect.get(own, name) ?? draft[name] },
      );
    },
);

const deletesWithoutSnapshot = patch(
  Housekeeper,
  "run",
  (housekeep) =>
    function (job: (housekeeping: Housekeeping) => Promise<void>) {
      return housekeep.call(this, (real: Housekeeping) =>
        job({ write: (writes) => real.write(writes.filter(([, value]) => value === remove)) }),
      );
    },
);

const erasesUnknown = writing(([key, value, options], _, user) => {
  if (user !== "bob" || !key.endsWith("/details") || value === remove) return [key, value, options];
  const { sprint: _sprint, ...known } = value as Record<string, unknown>;
  return [key, known, options];
});

const readsOnePart = patch(
  FieldsView,
  "stored",
  (stored) =>
    function (field) {
      const all = stored.call(this, field);
      return { ...all, parts: new Map([...all.parts].slice(-1)) };
    },
);

const hidesInvalid = patch(
  Records,
  "list",
  (list) =>
    function ({ includeInvalid: _, ...query } = {}) {
      return list.call(this, query);
    },
);

const forgetsUploads = patch(
  StateChanges,
  "setMeta",
  (setMeta) =>
    function (fields) {
      setMeta.call(this, { ...fields, filesUploaded: [] });
    },
);

/** Only a rescue and an undo write values with their old times. */
const writesNothingBack = patch(RoutedAccess, "updateAged", () => async () => []);

/** The tab that syncs takes the records for plain keys, unless it has opened their collection. */
function rescuesOnlyWhereOpened(): Canary {
  const opened = new WeakSet<Engine>();
  const noting = patch(
    DeviceFoundation,
    "declareCollection",
    (declare) =>
      function (...args: unknown[]) {
        opened.add(this.engine);
        declare.apply(this, args);
      },
  );
  const hiding = patch(
    Engine,
    "run",
    (run) =>
      function (step: (delta: StateChanges) => unknown, kind) {
        const withoutCollections = (delta: StateChanges): unknown => {
          const { collections }: RecordsMeta = delta.meta;
          delta.setMeta<RecordsMeta>({ collections: [] });
          const result = step(delta);
          delta.setMeta<RecordsMeta>({ collections });
          return result;
        };
        return run.call(this, opened.has(this) ? step : withoutCollections, kind);
      },
  );
  return {
    patch: () => {
      const undos = [noting.patch?.(), hiding.patch?.()];
      return () => undos.forEach((undo) => undo?.());
    },
  };
}

const setsForeignHead = writing(([key, value, options], _, user) => {
  const isForeignHead = user === ADMIN && key.endsWith("~app:bob}");
  return [key, isForeignHead ? { $deleted: {} } : value, options];
});

/** The fault, the checks that find it, and the seed at which one last did. */
export const APP_CANARIES: readonly (readonly [string, string, Canary, number])[] = [
  ["a delete keeps only the shown values", "lost", keepsOnlyShown, 18],
  [
    "values that are written back get a new time",
    "hidden",
    storing(
      ({ writeBack, push }) =>
        writeBack !== undefined && push === undefined && { atMs: Date.now() },
    ),
    12,
  ],
  ["undo reads only one delete", "lost", readsOneDelete, 25],
  [
    "an unsent delete is not cancelled",
    "cancelled delete",
    transacting(() => ({ cancelDelete: async () => false })),
    1,
  ],
  [
    "no rescue",
    "lost|time|half record",
    patch(DeviceFoundation, "declareCollection", doingNothing),
    2,
  ],
  ["only the missing fields are written back", "lost|half record", rescuesOnlyMissing, 198],
  ["the device keeps nothing", "half record", keepsNothing, 2],
  [
    "a refused rescue is dropped",
    "lost|time|half record",
    forgetting(({ isSpare }) => isSpare === true),
    2,
  ],
  ["resend sends a delete", "resent delete", resendsDeletes, 12],
  [
    "resend lacks the fields of other users",
    "half record",
    forgetting(({ version }, user) => version.user !== user),
    2,
  ],
  [
    "resend leaves the gaps in a text",
    "lost text",
    patch(DeviceFoundation, "resend", doingNothing),
    211,
  ],
  ["resend uploads no files", "lost file", forgetsUploads, 59],
  [
    "a save replaces values that its user has not seen",
    "lost",
    writing(([key, value, options]) => [
      key,
      value,
      key.endsWith("/text") && !options?.writtenAtMs ? {} : options,
    ]),
    399,
  ],
  ["a rejected save counts as stored", "lost", patch(Attempt, "take", doingNothing), 16],
  [
    "a removal replaces only the shown value",
    "own save",
    replacingOnlyShown(([key, value]) => value === remove && key.endsWith("/note")),
    67,
  ],
  [
    "an edit leaves no room for more siblings",
    "rejected",
    replacingOnlyShown(([key]) => key.endsWith("/text")),
    199,
  ],
  ["a draft saves the fields that its user has not changed", "lost", savesWholeDraft, 137],
  ["updates are deleted without their snapshot", "lost text", deletesWithoutSnapshot, 170],
  ["an older app erases a nested field", "lost|half record", erasesUnknown, 18],
  [
    "a renamed field gets a new key",
    "half record|convergence",
    writing(([key, ...others], _, user) => [
      user === "ann" && key.endsWith("/text") ? `${key}2` : key,
      ...others,
    ]),
    12,
  ],
  ["concurrent changes of a merging field replace each other", "lost", readsOnePart, 87],
  ["valid edits hide a record", "lost", hidesInvalid, 11],
  ["a client writes no values back", "half record", writesNothingBack, 200_056],
  ["only a tab with the collection rescues", "half record", rescuesOnlyWhereOpened(), 200_073],
  ["an admin's delete leaves a mark in the head", "rule", setsForeignHead, 200_000],
];
