/** Keeps a device in its server's class, also when the server restarts with a new class. */
import type { ClassLogs } from "../../../class/log";
import type { ClassOffer } from "../../../../shared/contracts/class-offer";

const RETRY_MS = 3000;

async function fetchWithRetry(fetchOffer: () => Promise<ClassOffer>): Promise<ClassOffer> {
  for (;;) {
    try {
      return await fetchOffer();
    } catch {
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}

/** Resolves when a lost connection is restored, or stays lost: the server may no longer accept the key. */
async function waitForReconnect(logs: ClassLogs): Promise<void> {
  let stop = (): void => {};
  let timer: ReturnType<typeof setTimeout> | undefined;
  await new Promise<void>((resolve) => {
    stop = logs.onConnected((connected) => {
      if (!connected) timer ??= setTimeout(resolve, RETRY_MS);
      else if (timer !== undefined) resolve();
    });
  });
  clearTimeout(timer);
  stop();
}

/** `enter` opens the logs of an offer. The previous offer's logs are closed first. */
export async function stayConnected(
  fetchOffer: () => Promise<ClassOffer>,
  enter: (offer: ClassOffer) => ClassLogs,
): Promise<never> {
  let offer = await fetchWithRetry(fetchOffer);
  for (let logs = enter(offer); ;) {
    await waitForReconnect(logs);
    const now = await fetchWithRetry(fetchOffer);
    if (JSON.stringify(now) === JSON.stringify(offer)) continue;
    logs.close();
    offer = now;
    logs = enter(offer);
  }
}
