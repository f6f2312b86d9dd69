/** Sorts the files of a saved `kubarium.html` into items that open separately, since a drop opens only one thing. */
import { isDeck } from "../../../../shared/contracts/deck-header";
import type { CarriedContent } from "../../../../shared/contracts/one-file";
import { isCatalogFile } from "../../../lessons/format/read-catalog";
import { isLabFile } from "../../../lessons/format/read-lab";
import { hasLesson, hasSession } from "../../core/navigation/address";
import { isLesson } from "../../core/persistence/file-types";
import type { TextFile } from "../../core/persistence/manifests";

/** In the order of precedence. */
const KINDS = ["lab", "catalog", "lesson", "deck", "session", "other"] as const;

export interface CarriedItem {
  readonly kind: (typeof KINDS)[number];
  readonly file: TextFile;
  /** A deck's images, or the remaining files of the kind `other`. */
  readonly beside: readonly TextFile[];
}

export const isImageAddress = (content: string): boolean => content.startsWith("data:image/");

const isImage = ({ name, content }: TextFile): boolean => isImageAddress(content) || /\.svg$/i.test(name);

function kindOf({ name, content }: TextFile): CarriedItem["kind"] {
  if (/^\s*\{\s*"format"\s*:\s*"kubarium session"/.test(content)) return "session";
  if (isImageAddress(content)) return "other";
  if (isDeck(content)) return "deck";
  if (isLabFile(content)) return "lab";
  if (isCatalogFile(content)) return "catalog";
  // A folder's notes can have a title too.
  return isLesson(content) && !name.includes("/") ? "lesson" : "other";
}

export function itemsOf(files: CarriedContent["files"]): readonly CarriedItem[] {
  const all = Object.entries(files).map(([name, content]) => ({ name, content }));
  const kinds = all.map(kindOf);
  const images = new Set(kinds.includes("deck") ? all.filter(isImage) : []);
  return KINDS.flatMap((kind): CarriedItem[] => {
    const own = all.filter((_, index) => kinds[index] === kind);
    if (kind !== "other")
      return own.map((file) => ({ kind, file, beside: kind === "deck" ? [...images] : [] }));
    const [file, ...beside] = own.filter((one) => !images.has(one));
    return file ? [{ kind, file, beside }] : [];
  });
}

/** The items that open by themselves, in order. None may replace what the address opens. */
export function itemsToOpen(
  items: readonly CarriedItem[],
  address: URL,
  isAtStart: boolean,
): readonly CarriedItem[] {
  const { searchParams, hash } = address;
  if (
    ["lesson", "assign", "lab", "incident", "lecture", "deck"].some((name) => searchParams.has(name)) ||
    hasLesson(hash) ||
    hasSession(hash)
  )
    return [];
  const first = (kind: CarriedItem["kind"]): CarriedItem | undefined =>
    items.find((item) => item.kind === kind);
  const exercise = isAtStart && (first("lab") ?? first("catalog") ?? first("lesson"));
  if (exercise) return [exercise];
  // A later address, such as that of another view, still means the carried cluster.
  return [first("session"), first("other"), isAtStart ? first("deck") : undefined].filter(
    (item) => item !== undefined,
  );
}
