/** The only script of `kubarium.html` that the browser runs by itself. It precedes the data, to report their loss. */
import type { FileLoader } from "../../shared/contracts/one-file";
import { DamagedFileError, readArchive, unpackText, type Archive } from "./archive";
import { replaceDroppedEntries } from "./dropped-entries";
import { PageModules } from "./page-modules";
import { documentName, showDocument } from "./show-document";
import { readCarried, startAddress } from "./start-address";
import { replaceChannelClass } from "./window-channels";
import { replaceWorkerClass } from "./workers";

declare global {
  interface Window {
    /** The packed chunks call this in place of `import()`. */
    kubariumModules: PageModules;
    /** Frames use their parent's. */
    kubariumArchive: Archive;
  }
}

/** The messages in `shell.html`. */
type Status = "loading" | "truncated" | "damaged" | "policy" | "browser";

const ownScript = document.currentScript?.outerHTML ?? "";
const frameHref = document.documentElement.dataset["address"];
const statusElement = document.getElementById("status");

function showStatus(status: Status): void {
  // A policy's violation also makes an import fail.
  if (!statusElement || statusElement.dataset["status"] === "policy") return;
  statusElement.dataset["status"] = status;
  for (const message of statusElement.querySelectorAll("section")) message.hidden = message.id !== status;
  if (!statusElement.isConnected) document.body.replaceChildren(statusElement);
}

function fail(error: unknown): never {
  if (error instanceof DamagedFileError) showStatus("damaged");
  else showStatus(error instanceof EvalError ? "policy" : "browser");
  throw error;
}

/**
 * Delays the `load` event, so that `window.kubarium` exists by then, as on the served page. The event waits for no
 * promise, but it does for images. @returns a function that ends the delay
 */
function delayLoadEvent(): () => void {
  let isDelayed = true;
  const loadImage = (): void => {
    if (isDelayed) Object.assign(new Image(), { onerror: loadImage, src: "data:," });
  };
  loadImage();
  return () => void (isDelayed = false);
}

const textOf = (id: string): string => document.getElementById(id)?.textContent ?? "";

async function start(): Promise<void> {
  const isFrame = frameHref !== undefined;
  if (!isFrame && !document.getElementById("end")) return showStatus("truncated");
  if (typeof DecompressionStream === "undefined") return showStatus("browser");
  const packed = textOf("files");
  const archive = isFrame ? parent.kubariumArchive : readArchive(packed);
  const read = (name: string): Promise<string> => unpackText(archive.get(name)).catch(fail);
  const carried = readCarried(textOf("carried"));
  const { address, isAtStart } = startAddress(
    isFrame ? decodeURIComponent(frameHref) : location.href,
    carried?.address,
  );
  if (!isFrame && address.href !== location.href) history.replaceState(history.state, "", address);
  window.kubariumArchive = archive;
  window.kubariumModules = new PageModules(read);
  window.kubariumFile = {
    carried,
    isAtStart,
    frameAddress: isFrame ? address.href : undefined,
    frameHtml: (href) => `<!doctype html><html data-address="${encodeURIComponent(href)}">${ownScript}`,
    plainHtml: async () => (await read("before-files")) + packed + (await read("after-files")),
  } satisfies FileLoader;
  const isOnDisk = address.protocol === "file:";
  const isWebKitOnDisk = isOnDisk && navigator.vendor.startsWith("Apple");
  if (isOnDisk) replaceDroppedEntries();
  if (isWebKitOnDisk) replaceChannelClass();
  const [runtime, html] = await Promise.all([read("worker-runtime"), read(documentName(archive, address))]);
  replaceWorkerClass(archive, runtime, !isWebKitOnDisk);
  await showDocument(html, address, window.kubariumModules);
}

showStatus("loading");
// The file's own policy allows these, so the violated one is a server's.
addEventListener("securitypolicyviolation", ({ blockedURI, disposition, effectiveDirective }) => {
  if (
    disposition === "enforce" &&
    blockedURI.startsWith("blob") &&
    /^(?:script|worker)-src/.test(effectiveDirective)
  )
    showStatus("policy");
});
addEventListener("DOMContentLoaded", () => void start().catch(fail).finally(delayLoadEvent()), {
  once: true,
});
