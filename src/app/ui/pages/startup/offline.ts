import { offersBridge } from "../../core/session/bridge";
import { useStartupProgress } from "../../core/session/startup-progress";
import { isOneFile } from "../../core/navigation/page-source";

/** Registers the service worker that caches the build for offline use. */
export async function registerServiceWorker(): Promise<void> {
  if (!import.meta.env.PROD || isOneFile) return;
  // Undefined where service workers are not allowed, such as over plain HTTP.
  const workers = navigator.serviceWorker as ServiceWorkerContainer | undefined;
  if (workers === undefined) return;
  // Caching downloads the whole build, which would delay the code that a queued action needs.
  while (useStartupProgress.getState().queued.length > 0)
    await new Promise((resolve) => setTimeout(resolve, 500));
  const address = new URL("service-worker.js", document.baseURI);
  // Kubarium's own server is local, so it needs no offline cache.
  if (offersBridge()) await (await workers.getRegistration(address))?.unregister();
  else await workers.register(address, { updateViaCache: "none" });
}
