import type { Micros } from "../../../machine/kernel/time";

const HEARTBEAT_INTERVAL_MS = 1000;

/**
 * Sends heartbeats during long synchronous work, such as a replay. They stop when virtual time does, so an endless
 * loop of events at one instant counts as a hang.
 *
 * @param clock wall time in milliseconds
 * @returns a function to call periodically with the virtual time
 */
export function createHeartbeat(clock: () => number, alive: (now: Micros) => void): (now: Micros) => void {
  let lastSentAt = -Infinity;
  let lastTime: Micros = -1;
  return (now) => {
    const wall = clock();
    if (wall - lastSentAt < HEARTBEAT_INTERVAL_MS || now === lastTime) return;
    lastSentAt = wall;
    lastTime = now;
    alive(now);
  };
}
