/**
 * The rules of records and spaces that must run inside the device's steps. `device/rules.ts` says
 * when each hook is called. This file only says which rules run then, and in which order.
 */
import { reject } from "../device/outbox/outcome.js";
import type { Rules } from "../device/rules.js";
import { type Change, isLibraryWriteBack } from "../device/state.js";
import { keepLost, resend } from "./lost.js";
import type { RecordsMeta } from "./records/collections.js";
import { dropDefaultsAfterPull } from "./records/defaults.js";
import { replaceEqualSiblings } from "./records/equal-siblings.js";
import { linkRecords } from "./records/order.js";
import { rejectAfterInserts } from "./records/rejected-insert.js";
import { RowsOfRecords } from "./records/removed.js";
import { noteReplacedAfterPull } from "./records/replaced.js";
import { rescueAfterPull } from "./records/rescue.js";
import { forgetSpares, keepSparesAfterPull } from "./records/spares.js";
import { giveUpWriteBack, takeOutOfWriteBack } from "./records/write-back.js";
import { dropAfterLock, dropLostDeletions, endRefusedSeries } from "./spaces/endings.js";
import { findHolds } from "./spaces/holds.js";
import { rememberSpaceState, type SpacesMeta } from "./spaces/losses.js";
import { linkRemovals, linkSpaceStates } from "./spaces/order.js";
import {
  barUploadsAfterRemovals,
  cancelPushAfterReset,
  explainRefusal,
  rejectAfterDamage,
  rejectAfterRemovals,
  rejectHeld,
} from "./spaces/rejections.js";
import { reviewMembership } from "./spaces/review.js";
import { classifyChange, classifyKey } from "./traits.js";

export const RULES: Rules = {
  firstMeta: { collections: [], spaceStates: [] } satisfies Partial<RecordsMeta & SpacesMeta>,
  classifyKey,
  classifyChange,

  linkGroups(delta, groups, purpose) {
    linkRecords(delta, groups, purpose);
    linkRemovals(delta, groups);
    linkSpaceStates(delta.meta, groups);
  },
  findHolds,

  afterPull(delta, { keys, replaced, sent, shouldResend, nowMs }) {
    dropDefaultsAfterPull(delta);
    const records = new RowsOfRecords(delta.meta);
    for (const [key, row] of replaced) records.add(key, row);
    noteReplacedAfterPull(delta, records.byHead, sent, nowMs);
    records.addDeletes(delta, sent);
    records.addArrived(delta, sent);
    // Spares are the values that a delete has removed from a record that the user is editing. They
    // come first, because a resend and a rescue both use them. A resent record needs no rescue.
    keepSparesAfterPull(delta, records, nowMs);
    if (shouldResend) resend(delta, nowMs);
    rescueAfterPull(delta, records, nowMs);
    reviewMembership(delta, keys);
    forgetSpares(delta);
  },
  keepLost,
  afterReset(delta, requeued) {
    dropLostDeletions(delta, requeued);
    cancelPushAfterReset(delta);
  },
  beforeUnfollow: rejectHeld,
  afterDamage: rejectAfterDamage,

  afterReceipt: dropAfterLock,
  beforeSettle: rememberSpaceState,
  rejectRefused(delta, group, refusal) {
    if (refusal.detail === "in-conflict" && replaceEqualSiblings(delta, group)) return;
    const first = group[0] as Change;
    const error = explainRefusal(first, refusal);
    reject(delta, group, first.isRetry ? { ...error, detail: "maybe-applied" } : error);
    rejectAfterRemovals(delta, group, error);
    RULES.rejectDependents(delta, [group], error);
    forgetSpares(delta);
  },
  rejectDependents(delta, groups, error) {
    for (const group of rejectAfterInserts(delta, groups, error))
      rejectAfterRemovals(delta, group, error);
  },
  afterRefusal: endRefusedSeries,
  afterDrop(delta, group, error) {
    if (error !== undefined && group.some(isLibraryWriteBack)) giveUpWriteBack(delta, group, error);
    else takeOutOfWriteBack(delta, group);
  },
  afterDiscard(delta, dropped) {
    barUploadsAfterRemovals(delta, dropped);
    forgetSpares(delta);
  },
};
