import type { Limits } from "../config/limits.js";

/**
 * The pause before the next attempt. Each is twice the previous one, up to a limit, less a random
 * part of up to half, so that many servers do not retry in step.
 *
 * @param pauses how many there were since the last success
 */
export function backoffMs(
  { backoffMinMs, backoffMaxMs }: Pick<Limits, "backoffMinMs" | "backoffMaxMs">,
  pauses: number,
  random: number = Math.random(),
): number {
  const whole = Math.min(backoffMaxMs, backoffMinMs * 2 ** Math.min(pauses, 30));
  return Math.round(whole * (1 - random / 2));
}
