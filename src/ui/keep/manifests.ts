/** Files for the operator's workstation: they come to lie in its home folder, and manifests are applied there. */
import { trimEnd } from "../../shared/trim";
import { keepWords } from "../i18n/keeping";
import { run } from "../store/session";
import { enterLines } from "../store/typing";
import { toast, useUi } from "../store/ui-store";
import type { Packed } from "./repository";

/** As many characters as a file of the workstation can hold. */
export const LONGEST = 4_000_000;
/** So many lines of each are shown. */
const SHOWN = 30;

export interface TextFile {
  readonly name: string;
  readonly content: string;
}

/** Is this an object of the API, or a list of some? */
export function isManifest(content: string): boolean {
  // What `kubectl get -o kyaml` writes begins with a line of its own.
  const first = content.replace(/^(?:\s|#.*|---.*)+/, "");
  if (!first.startsWith("{")) return /^apiVersion\s*:/m.test(content) && /^kind\s*:/m.test(content);
  try {
    const value: unknown = JSON.parse(first);
    return typeof value === "object" && value !== null && "apiVersion" in value && "kind" in value;
  } catch {
    // YAML takes what JSON does not: names without quotes, a comma at the end.
    return /^\{\s*["']?(?:apiVersion|kind)["']?\s*:/.test(first);
  }
}

/** A name that needs no quotes in a shell. */
export const plainName = (name: string): string =>
  name.replaceAll(/[^\p{L}\p{N}._-]+/gu, "-").replace(/^[-.]+/, "") || "file";

/** Lines end in one way here, and what some programs leave at the end of a file is no part of it. */
export const plainText = (content: string): string => trimEnd(content, "\u001A").replaceAll(/\r\n?/g, "\n");

/** Puts files on the workstation and shows them in the terminal; manifests among them are applied. */
export async function bringFiles(files: readonly TextFile[]): Promise<void> {
  const brought = files.map(({ name, content }) => ({
    path: `~/${plainName(name)}`,
    text: plainText(content),
  }));
  if (brought.some((file) => file.text.length > LONGEST))
    throw new Error(keepWords().tooLongForWorkstation(LONGEST / 1e6));
  for (const file of brought)
    await run({ type: "write-file", path: file.path.replace("~", "/root"), text: file.text });
  const manifests = brought.filter((file) => isManifest(file.text)).map(({ path }) => `-f ${path}`);
  useUi.setState({ dock: "kubectl" });
  const waits = enterLines([
    `head -n ${SHOWN} ${brought.map(({ path }) => path).join(" ")}`,
    ...(manifests.length === 0 ? [] : [`kubectl apply ${manifests.join(" ")}`]),
  ]);
  if (waits) toast("info", keepWords().waits, keepWords().waitsWhy);
}

/** Unpacks folders in the workstation's home folder, as `git clone` would leave them. Nothing is applied. */
export async function bringFolders({ archive, tops, leftOut }: Packed): Promise<void> {
  const path = "/tmp/dropped.tar";
  await run({ type: "write-file", path, text: archive });
  useUi.setState({ dock: "kubectl" });
  const homes = tops.map((top) => `~/${top}`);
  const waits = enterLines([`tar -xf ${path} -C ~ && rm ${path} && ls ${homes.join(" ")}`]);
  if (waits) toast("info", keepWords().waits, keepWords().folderWaits);
  else toast("info", keepWords().folderThere, keepWords().notApplied(homes.join(" -f ")));
  if (leftOut > 0) toast("info", keepWords().leftOut(leftOut), keepWords().leftOutWhy(LONGEST / 1e6));
}
