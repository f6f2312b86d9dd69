/**
 * The page's only access to the loader of `kubarium.html`. It hides how addresses and frames differ from those of the
 * served page. Features that differ in other ways check `isOneFile`.
 */
import { ONE_FILE_NAME, type FileLoader } from "../../../../shared/contracts/one-file";

declare global {
  var kubariumFile: FileLoader | undefined;
}

const loader = globalThis.kubariumFile;

/** True in `kubarium.html`, also if a web server delivers it. No Kubarium server is then available. */
export const isOneFile = loader !== undefined;

/** The content that this copy of the file opens with. */
export const carriedContent = (): Pick<FileLoader, "carried" | "isAtStart"> | undefined => loader;

/** The text of `kubarium.html`, without carried content. The served page downloads it. */
export async function plainFileHtml(): Promise<string> {
  if (loader) return loader.plainHtml();
  const response = await fetch(ONE_FILE_NAME, { cache: "no-store" });
  if (!response.ok) throw new Error(`${ONE_FILE_NAME}: HTTP ${response.status}`);
  return response.text();
}

/** A frame of the file is a `srcdoc`, which can have no address of its own. */
const frameAddress = loader?.frameAddress === undefined ? undefined : new URL(loader.frameAddress);

/** Use this in place of `location`. Tests and the build run without a page. */
export const pageLocation = (): Readonly<Pick<URL, "href" | "search" | "hash">> =>
  frameAddress ?? globalThis.location ?? new URL("about:blank");

/** Changes the address without adding an entry to the browser's history. */
export function replaceLocation(address: string | URL): void {
  if (frameAddress) frameAddress.href = String(address);
  else history.replaceState(history.state, "", address);
}

/** Shows this page in a frame. @param address relative to the page, such as a query */
export function loadInFrame(frame: HTMLIFrameElement, address: string): void {
  if (loader) frame.srcdoc = loader.frameHtml(new URL(address, pageLocation().href).href);
  else frame.src = address;
}
