/** Starts a simulation worker, which waits for its first request. @param name for debugging */
export const startWorker = (name: string): Worker =>
  new Worker(new URL("../host/worker.ts", import.meta.url), { type: "module", name });
