/** Starts the page's module workers as classic ones, which call the page for what they cannot read themselves. */
import { nameOf, type Archive } from "./archive";

/** `file` gives an entry of the archive. */
export type PageCall =
  | { readonly name: "file"; readonly argument: string }
  | { readonly name: "bytes" | "bitmap"; readonly argument: Blob };

export interface CallMessage {
  readonly id: number;
  readonly pageCall?: PageCall;
}

export interface ResultMessage {
  readonly id: number;
  readonly pageResult?: PromiseSettledResult<unknown>;
}

/** A worker's first message. */
export interface WorkerStart {
  readonly entry: string;
  readonly canReadBlobs: boolean;
}

async function respond(archive: Archive, { name, argument }: PageCall): Promise<unknown> {
  if (name === "file") return archive.get(argument);
  return name === "bytes" ? argument.arrayBuffer() : createImageBitmap(argument);
}

/** @param runtime the code of `worker-runtime.ts` */
export function replaceWorkerClass(archive: Archive, runtime: string, canReadBlobs: boolean): void {
  const address = URL.createObjectURL(new Blob([runtime], { type: "text/javascript" }));
  window.Worker = class extends Worker {
    constructor(script: string | URL, options?: WorkerOptions) {
      super(address, { ...options, type: "classic" });
      this.addEventListener("message", (event: MessageEvent<CallMessage>) => {
        const { id, pageCall } = event.data;
        if (!pageCall) return;
        event.stopImmediatePropagation();
        void Promise.allSettled([respond(archive, pageCall)]).then(([pageResult]) =>
          this.postMessage({ id, pageResult } satisfies ResultMessage),
        );
      });
      this.postMessage({ entry: nameOf(String(script)), canReadBlobs } satisfies WorkerStart);
    }
  };
}
