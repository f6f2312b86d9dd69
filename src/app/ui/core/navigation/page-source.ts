/** The only module that knows whether the page is served as many files, or runs from `kubarium.html`. */
import { ONE_FILE_NAME, type FileLoader } from "../../../../shared/contracts/one-file";

declare global {
  var kubariumFile: FileLoader | undefined;
}

const loader = globalThis.kubariumFile;

/** True in `kubarium.html`, also if a web server delivers it. No Kubarium server is then available. */
export const isOneFile = loader !== undefined;

/** What this copy of the file opens with. */
export const carriedContent = (): Pick<FileLoader, "carried" | "isAtStart"> | undefined => loader;

/** The text of `kubarium.html`, without carried content. The served page downloads it. */
export async function plainFileHtml(): Promise<string> {
  if (loader) return loader.plainHtml();
  const response = await fetch(ONE_FILE_NAME, { cache: "no-store" });
  if (!response.ok) throw new Error(`${ONE_FILE_NAME}: HTTP ${response.status}`);
  return response.text();
}
