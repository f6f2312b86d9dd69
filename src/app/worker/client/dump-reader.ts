/** Reads dump files in a separate worker. */
import type { FromReader, ToReader } from "../protocol/dump-reader";

export type DumpReadOutcome = Extract<FromReader, { t: "read" }>;

/** `outcome` resolves once all files are read; `stop` cancels. */
export function readDumpInWorker(
  request: ToReader,
  onProgress: (done: number, of: number) => void,
): { readonly outcome: Promise<DumpReadOutcome>; readonly stop: () => void } {
  const worker = new Worker(new URL("../reader/reader.ts", import.meta.url), { type: "module" });
  const outcome = new Promise<DumpReadOutcome>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<FromReader>) => {
      if (data.t === "progress") return onProgress(data.done, data.of);
      worker.terminate();
      if (data.t === "read") resolve(data);
      else reject(new Error(data.error));
    };
    worker.onerror = (event) => {
      worker.terminate();
      reject(new Error(event.message || "the files could not be read"));
    };
  });
  worker.postMessage(request);
  return { outcome, stop: () => worker.terminate() };
}
