/** Decides what a copy of the file opens with. */
import {
  hasLesson,
  hasSession,
  isOpeningParam,
  type AddressParam,
} from "../../shared/contracts/address-params";
import type { CarriedContent } from "../../shared/contracts/one-file";
import { decodeLeniently } from "../../shared/encoding/base64";
import { DamagedFileError } from "./archive";
import { isRecord } from "../../shared/data/record";

/** Moodle's frame appends this parameter, which would hide the menus. */
const EMBED: AddressParam = "embed";

const isCarried = (value: unknown): value is CarriedContent =>
  isRecord(value) &&
  typeof value["address"] === "string" &&
  /^(?:[?#]|$)/.test(value["address"]) &&
  isRecord(value["files"]) &&
  Object.values(value["files"]).every((text) => typeof text === "string");

export function readCarried(base64: string): CarriedContent | undefined {
  if (base64.trim() === "") return undefined;
  try {
    const content: unknown = JSON.parse(
      new TextDecoder().decode(decodeLeniently(base64.replaceAll(/\s/g, ""))),
    );
    if (isCarried(content)) return content;
  } catch {
    // Reported below, like a wrong shape.
  }
  throw new DamagedFileError("the carried content is damaged");
}

/** Unlike `URLSearchParams`, this keeps their spelling. */
const paramsOf = ({ search }: URL): readonly string[] => search.slice(1).split("&").filter(Boolean);
const keyOf = (param: string): string => param.replace(/=.*/, "");

/** Also finds a name that a mail program has damaged, as in `&amp;learn.`, since the page corrects that later. */
const opensSomething = ({ search, hash }: URL): boolean =>
  hasSession(hash) ||
  hasLesson(hash) ||
  search.split(/[?&;]/).some((param) => isOpeningParam(param.replace(/[^\w-].*/, "")));

/** The carried address applies unless the file's own opens something. Other parameters stay for a reload. */
export function startAddress(
  href: string,
  carried = "",
): { readonly address: URL; readonly isAtStart: boolean } {
  const opened = new URL(href);
  const own = paramsOf(opened).filter((param) => keyOf(param) !== EMBED);
  const start = new URL(carried, href.replace(/[?#].*/, ""));
  // An article links to the app by its language alone.
  const leavesArticle = start.searchParams.has("article") && opened.searchParams.has("lang");
  const isAtStart = !leavesArticle && !opensSomething(opened);
  const address = isAtStart ? start : opened;
  const replaced = new Set([EMBED, ...own.map(keyOf)]);
  address.search = [...paramsOf(address).filter((param) => !replaced.has(keyOf(param))), ...own].join("&");
  return { address, isAtStart };
}
