/** Keeps the display awake. */

/**
 * Browsers release the lock when the page is hidden, and may refuse it, as on a low battery or without a user's
 * gesture. So it is requested again when the page returns, and after each key press or click.
 * @returns a function that lets the display sleep again
 */
export function keepDisplayAwake(): () => void {
  const listeners = new AbortController();
  const { signal } = listeners;
  let lock: WakeLockSentinel | undefined;
  let isRequesting = false;
  const request = async (): Promise<void> => {
    // Pages served over plain HTTP from another machine lack the API.
    if (!("wakeLock" in navigator) || document.hidden || isRequesting || lock?.released === false) return;
    isRequesting = true;
    lock = await navigator.wakeLock.request("screen").catch(() => undefined);
    isRequesting = false;
    if (signal.aborted) await lock?.release();
  };
  for (const type of ["visibilitychange", "keyup", "click"])
    document.addEventListener(type, () => void request(), { signal, capture: true });
  void request();
  return () => {
    listeners.abort();
    void lock?.release();
  };
}
