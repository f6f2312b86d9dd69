/** Uploads files to the workstation's home directory and applies the manifests among them. */
import { trimEnd } from "../../shared/trim";
import { keepWords } from "../i18n/keeping";
import { run } from "../store/session";
import { enterLines } from "../store/typing";
import { toast, useUi } from "../store/ui-store";
import type { Packed } from "./repository";

export const LONGEST = 4_000_000;
const SHOWN = 30;

export interface TextFile {
  readonly name: string;
  readonly content: string;
}

/** True for an API object or a list of them. */
export function isManifest(content: string): boolean {
  // Output of `kubectl get -o kyaml` starts with a `---` line.
  const first = content.replace(/^(?:\s|#.*|---.*)+/, "");
  if (!first.startsWith("{")) return /^apiVersion\s*:/m.test(content) && /^kind\s*:/m.test(content);
  try {
    const value: unknown = JSON.parse(first);
    return typeof value === "object" && value !== null && "apiVersion" in value && "kind" in value;
  } catch {
    // Unlike JSON, YAML allows unquoted keys and trailing commas.
    return /^\{\s*["']?(?:apiVersion|kind)["']?\s*:/.test(first);
  }
}

/** A name that needs no quotes in a shell. */
export const plainName = (name: string): string =>
  name.replaceAll(/[^\p{L}\p{N}._-]+/gu, "-").replace(/^[-.]+/, "") || "file";

/** Converts line endings to LF and strips trailing Ctrl-Z (DOS end-of-file) characters. */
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
