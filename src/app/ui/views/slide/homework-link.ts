/** The link that assigns a slide's lessons and labs, for students who scan or type it. */
import { labIdOf } from "../../../../shared/contracts/assignment";
import type { Slide } from "../../../../shared/contracts/slides";
import { isLocalUrl } from "../../core/navigation/address";

export interface HomeworkLink {
  /** Without a page that students can reach, they add the link to the address of their own copy. */
  readonly page: "hosted" | "class" | "own";
  readonly href: string;
  /** Omits the parts that browsers add themselves. */
  readonly typed: string;
}

const isReachable = (address: string | undefined): address is string =>
  address !== undefined && URL.canParse(address) && !isLocalUrl(address);

/** Numbers in place of ids keep the link short enough to type, and its QR code coarse enough for the back row. */
export function homeworkLink(
  items: readonly string[],
  { hostedAt, classAt }: Pick<Slide, "hostedAt" | "classAt">,
  language: string,
): HomeworkLink {
  const names = items.map((id) => id.replace(/^0*(\d+)-.*/, "$1"));
  // A single lab needs no list.
  const lab = items.length === 1 ? labIdOf(items[0] ?? "") : undefined;
  const target = lab === undefined ? `assign=${names.join(",")}` : `lab=${lab}`;
  const query = `?${target}${language === "en" ? "" : `&lang=${language}`}`;
  const address = [hostedAt, classAt].find(isReachable);
  if (address === undefined) return { page: "own", href: query, typed: query };
  const { href } = new URL(query, address);
  return { page: address === hostedAt ? "hosted" : "class", href, typed: href.replace(/^https?:\/\//, "") };
}
