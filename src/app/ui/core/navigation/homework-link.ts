/** The link that assigns a slide's lessons, labs and incidents, for students who scan or type it. */
import { labIdOf } from "../../../../shared/contracts/assignment";
import type { Slide } from "../../../../shared/contracts/slides";
import { isLocalUrl } from "../../../../shared/text/local-url";

export interface HomeworkLink {
  /** The class's page lasts only for the class, and offers the homework as a file. */
  readonly page: "hosted" | "class";
  readonly href: string;
  /** Omits the parts that browsers add themselves. */
  readonly typed: string;
  /** Replaces the class's key, which only `href` has. */
  readonly code?: string | undefined;
}

const isReachable = (address: string | undefined): address is string =>
  address !== undefined && URL.canParse(address) && !isLocalUrl(address);

/** Numbers in place of ids keep the link short enough to type, and its QR code coarse enough for the back row. */
export function homeworkQuery(items: readonly string[], language: string): string {
  const names = items.map((id) => id.replace(/^0*(\d+)-.*/, "$1"));
  // A single lab needs no list.
  const lab = items.length === 1 ? labIdOf(items[0] ?? "") : undefined;
  const target = lab === undefined ? `assign=${names.join(",")}` : `lab=${lab}`;
  return `?${target}${language === "en" ? "" : `&lang=${language}`}`;
}

/** Undefined without a page that students can reach. They then get a file from their teacher. */
export function homeworkLink(
  items: readonly string[],
  { hostedAt, classAt, classCode }: Pick<Slide, "hostedAt" | "classAt" | "classCode">,
  language: string,
): HomeworkLink | undefined {
  const address = [hostedAt, classAt].find(isReachable);
  if (address === undefined || items.length === 0) return undefined;
  const short = (href: string): string => href.replaceAll(/^https?:\/\/|\/$/g, "");
  if (address !== hostedAt)
    return { page: "class", href: address, typed: short(new URL(address).origin), code: classCode };
  const { href } = new URL(homeworkQuery(items, language), address);
  return { page: "hosted", href, typed: short(href) };
}
