/** Detects an unresponsive worker. */

const TICK_MS = 1000;
const PING_AFTER_TICKS = 2;
/**
 * The longest a worker computes without a message is one event or one scene: about a second with 5,000 nodes, and
 * several times that on a busy machine.
 */
const REPORT_AFTER_TICKS = 10;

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
export function createWatchdog(ping: () => void, onSilent: (silent: boolean) => void): Watchdog {
  let started = false;
  let due = false;
  let visible = true;
  let ticks = 0;
  let silent = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const scheduleTick = (): void => {
    if (timer === undefined && started && due && visible && !silent) timer = setTimeout(tick, TICK_MS);
  };
  const cancelTick = (): void => {
    clearTimeout(timer);
    timer = undefined;
  };
  const tick = (): void => {
    timer = undefined;
    if (!due) return;
    ticks++;
    if (ticks === PING_AFTER_TICKS) ping();
    if (ticks === REPORT_AFTER_TICKS) {
      silent = true;
      onSilent(true);
    }
    scheduleTick();
  };

  return {
    sent() {
      due = true;
      scheduleTick();
    },
    heard(next) {
      started = true;
      due = next === "more";
      ticks = 0;
      if (silent) {
        silent = false;
        onSilent(false);
      }
      scheduleTick();
    },
    looked(now) {
      visible = now;
      ticks = 0;
      if (visible) scheduleTick();
      else cancelTick();
    },
    stop() {
      cancelTick();
      started = false;
      due = false;
    },
  };
}
