/** Decides what a copy of the file opens with. */
import type { CarriedContent } from "../../shared/contracts/one-file";
import { DamagedFileError, fromBase64 } from "./archive";
import { isRecord } from "../../shared/data/record";

/** Parameters that learning platforms append to a file's address. Moodle's `embed` would hide the menus. */
const PLATFORM_PARAMS = ["embed", "forcedownload", "redirect"];
/** These say how the page looks, and not what it opens. */
const DISPLAY_PARAMS = ["lang", "theme"];

const isCarried = (value: unknown): value is CarriedContent =>
  isRecord(value) &&
  typeof value["address"] === "string" &&
  /^(?:[?#]|$)/.test(value["address"]) &&
  isRecord(value["files"]) &&
  Object.values(value["files"]).every((text) => typeof text === "string");

export function readCarried(base64: string): CarriedContent | undefined {
  if (base64.trim() === "") return undefined;
  try {
    const content: unknown = JSON.parse(new TextDecoder().decode(fromBase64(base64)));
    if (isCarried(content)) return content;
  } catch {
    // Reported below, like a wrong shape.
  }
  throw new DamagedFileError("the carried content is damaged");
}

/** Unlike `URLSearchParams`, this keeps their spelling. */
const paramsOf = ({ search }: URL): readonly string[] => search.slice(1).split("&").filter(Boolean);
const keyOf = (param: string): string => param.replace(/=.*/, "");

/** The carried address applies unless the file was opened with an address of its own. */
export function startAddress(
  href: string,
  carried = "",
): { readonly address: URL; readonly isAtStart: boolean } {
  const opened = new URL(href);
  const own = paramsOf(opened).filter((param) => !PLATFORM_PARAMS.includes(keyOf(param)));
  opened.search = "";
  const start = new URL(carried, opened);
  // An article links to the app by its language alone.
  const neutral = start.searchParams.has("article") ? [] : DISPLAY_PARAMS;
  const isAtStart = opened.hash === "" && own.every((param) => neutral.includes(keyOf(param)));
  const address = isAtStart ? start : opened;
  const replaced = new Set([...PLATFORM_PARAMS, ...own.map(keyOf)]);
  address.search = [...paramsOf(address).filter((param) => !replaced.has(keyOf(param))), ...own].join("&");
  return { address, isAtStart };
}
