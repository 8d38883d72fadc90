/**
 * Carries out a request for keys in spaces. It is a pure state machine: it yields requests for a
 * replica, takes their replies, and returns the reply for the client.
 *
 * @see SPEC.md A-4
 */
import { isWrite } from "../../messages/client-requests.js";
import { CONTENTS, JOIN } from "../keys.js";
import { empty } from "./empty.js";
import { Guard } from "./guard.js";
import { join, secretIn } from "./join.js";
import { list, read } from "./read.js";
import type { Applicant, SpaceRequest, SpaceSteps } from "./steps.js";
import { write } from "./write.js";

export function checkSpaces(request: SpaceRequest, applicant: Applicant): SpaceSteps {
  const guard = new Guard(request, applicant);
  if (request.type === "keys") return list(guard, request);
  if (!isWrite(request)) return read(guard, request);
  const guarded = applicant.keys.get(request.key);
  if (request.type === "update") {
    const secret = guarded?.path === JOIN ? secretIn(request) : undefined;
    return guarded && secret ? join(guard, request, guarded, secret) : write(guard, request);
  }
  const key = guarded ?? applicant.granted?.get(request.key);
  const isEmptying = key?.path === CONTENTS && (request.others ?? []).length === 0;
  return isEmptying ? empty(guard, request, key) : write(guard, request);
}
