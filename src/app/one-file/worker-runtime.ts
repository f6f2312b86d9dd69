/** The entry of every worker in the file. Evaluates the worker's chunks, which are stored as CommonJS. */
import { nameOf, unpack, unpackText } from "./archive";
import type { CallMessage, PageCall, ResultMessage, WorkerStart } from "./workers";

const pendingCalls = new Map<number, (result: PromiseSettledResult<unknown>) => void>();
let lastId = 0;

async function callPage<Result>(pageCall: PageCall): Promise<Result> {
  const result = await new Promise<PromiseSettledResult<unknown>>((resolve) => {
    pendingCalls.set(++lastId, resolve);
    postMessage({ id: lastId, pageCall } satisfies CallMessage);
  });
  if (result.status === "rejected") throw result.reason;
  // A message has no type. The call's name determines it.
  return result.value as Result;
}

addEventListener("message", (event: MessageEvent<ResultMessage>) => {
  const { id, pageResult } = event.data;
  if (!pageResult) return;
  event.stopImmediatePropagation();
  pendingCalls.get(id)?.(pageResult);
  pendingCalls.delete(id);
});

const read = (name: string): Promise<string | undefined> => callPage({ name: "file", argument: name });

function readBlobsInPage(): void {
  Blob.prototype.arrayBuffer = function (this: Blob) {
    return callPage({ name: "bytes", argument: this });
  };
  Object.assign(self, { createImageBitmap: (blob: Blob) => callPage({ name: "bitmap", argument: blob }) });
}

function moduleLoader(): (path: string) => Promise<object> {
  const loads = new Map<string, Promise<void>>();
  const sources = new Map<string, string>();
  const modules = new Map<string, object>();

  /** A chunk's first line is a comment that lists its static imports. */
  async function readChunk(name: string): Promise<void> {
    const code = await unpackText(await read(name.replace(/\.js$/, ".cjs")));
    sources.set(name, code);
    await Promise.all(code.slice(0, code.indexOf("\n")).split(" ").slice(1).map(load));
  }

  function load(name: string): Promise<void> {
    const loaded = loads.get(name) ?? readChunk(name);
    loads.set(name, loaded);
    return loaded;
  }

  function evaluate(path: string): object {
    const name = nameOf(path);
    const known = modules.get(name);
    if (known) return known;
    const exports = {};
    // oxlint-disable-next-line typescript/no-implied-eval -- WebKit's workers cannot import a blob under file:
    const run = new Function("exports", "require", "kubariumModules", sources.get(name) ?? "");
    run(exports, evaluate, { import: importChunk });
    sources.delete(name);
    modules.set(name, exports);
    return exports;
  }

  const importChunk = (path: string): Promise<object> => load(nameOf(path)).then(() => evaluate(path));
  return importChunk;
}

/** Holds back the page's messages until the entry listens. */
async function start({ entry, canReadBlobs }: WorkerStart): Promise<void> {
  const early: unknown[] = [];
  const hold = (event: MessageEvent): void => {
    event.stopImmediatePropagation();
    early.push(event.data);
  };
  addEventListener("message", hold);
  if (!canReadBlobs) readBlobsInPage();
  self.fetch = async (input) =>
    new Response(await unpack(await read(nameOf(input instanceof Request ? input.url : String(input)))));
  await moduleLoader()(entry);
  removeEventListener("message", hold);
  for (const data of early) dispatchEvent(new MessageEvent("message", { data }));
}

addEventListener("message", ({ data }: MessageEvent<WorkerStart>) => void start(data).catch(reportError), {
  once: true,
});
