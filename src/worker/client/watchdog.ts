/** Detects an unresponsive worker. */

const TICK_MS = 1000;
const ASK_AFTER = 2;
/**
 * The longest a worker computes without a message is one event or one scene: about a second with 5,000 nodes, and
 * several times that on a busy machine.
 */
const TELL_AFTER = 10;

export interface Watchdog {
  /** Call after sending to the worker; a message from it is then expected. */
  readonly sent: () => void;
  /** Call on each message from the worker. With "more", another message is expected. */
  readonly heard: (next: "more" | "rest") => void;
  /** Call when the page's visibility changes. Browsers throttle and freeze hidden pages. */
  readonly looked: (visible: boolean) => void;
  /** Call when the worker is terminated. */
  readonly stop: () => void;
}

/**
 * Counts silence in timer ticks, so a stall of the page itself (system sleep, a long task) counts as one tick. The
 * timer runs only while a message is expected, and not before the worker has loaded and sent its first. Any message
 * may be the last before a hang, so the worker counts as idle only after it responds to a ping with nothing pending.
 *
 * @param onSilent called when the worker becomes unresponsive, and when it recovers
 */
export function createWatchdog(ask: () => void, tell: (silent: boolean) => void): Watchdog {
  let started = false;
  let due = false;
  let visible = true;
  let ticks = 0;
  let silent = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const wind = (): void => {
    if (timer === undefined && started && due && visible && !silent) timer = setTimeout(tick, TICK_MS);
  };
  const rest = (): void => {
    clearTimeout(timer);
    timer = undefined;
  };
  const tick = (): void => {
    timer = undefined;
    if (!due) return;
    ticks++;
    if (ticks === ASK_AFTER) ask();
    if (ticks === TELL_AFTER) {
      silent = true;
      tell(true);
    }
    wind();
  };

  return {
    sent() {
      due = true;
      wind();
    },
    heard(next) {
      started = true;
      due = next === "more";
      ticks = 0;
      if (silent) {
        silent = false;
        tell(false);
      }
      wind();
    },
    looked(now) {
      visible = now;
      ticks = 0;
      if (visible) wind();
      else rest();
    },
    stop() {
      rest();
      started = false;
      due = false;
    },
  };
}
