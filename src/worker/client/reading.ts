/** Reads dump files in a separate worker. */
import type { FromReader, ToReader } from "../protocol/reading";

export type Outcome = Extract<FromReader, { t: "read" }>;

/** `outcome` resolves once all files are read; `stop` cancels. */
export function readBeside(
  what: ToReader,
  told: (done: number, of: number) => void,
): { readonly outcome: Promise<Outcome>; readonly stop: () => void } {
  const worker = new Worker(new URL("../reader/reader.ts", import.meta.url), { type: "module" });
  const outcome = new Promise<Outcome>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<FromReader>) => {
      if (data.t === "progress") return told(data.done, data.of);
      worker.terminate();
      if (data.t === "read") resolve(data);
      else reject(new Error(data.error));
    };
    worker.onerror = (event) => {
      worker.terminate();
      reject(new Error(event.message || "the files could not be read"));
    };
  });
  worker.postMessage(what);
  return { outcome, stop: () => worker.terminate() };
}
