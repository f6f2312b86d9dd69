/** Starts the page's module workers as classic ones, which request their files over a port. */
import { nameOf, type Archive } from "./archive";

/** A worker's first message. */
export interface WorkerStart {
  readonly entry: string;
  readonly port: MessagePort;
}

/** @param runtime the code of `worker-runtime.ts` */
export function replaceWorkerClass(archive: Archive, runtime: string): void {
  const address = URL.createObjectURL(new Blob([runtime], { type: "text/javascript" }));
  window.Worker = class extends Worker {
    readonly #channel = new MessageChannel();

    constructor(script: string | URL, options?: WorkerOptions) {
      super(address, { ...options, type: "classic" });
      const { port1, port2 } = this.#channel;
      port1.onmessage = ({ data: name }: MessageEvent<string>) => port1.postMessage(archive.get(name));
      this.postMessage({ entry: nameOf(String(script)), port: port2 } satisfies WorkerStart, [port2]);
    }

    override terminate(): void {
      this.#channel.port1.close();
      super.terminate();
    }
  };
}
