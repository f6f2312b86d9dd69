import type { Micros } from "../../sim/kernel/time";

const ALIVE_MS = 1000;

/**
 * Sends heartbeats during long synchronous work, such as a replay. They stop when virtual time does, so an endless
 * loop of events at one instant counts as a hang.
 *
 * @param clock wall time in milliseconds
 * @returns a function to call periodically with the virtual time
 */
export function createPulse(clock: () => number, alive: (now: Micros) => void): (now: Micros) => void {
  let told = -Infinity;
  let seen: Micros = -1;
  return (now) => {
    const wall = clock();
    if (wall - told < ALIVE_MS || now === seen) return;
    told = wall;
    seen = now;
    alive(now);
  };
}
