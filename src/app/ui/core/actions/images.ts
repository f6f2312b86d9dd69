/** The images that a workload can be given. Each suggestion demonstrates a different rollout outcome. */
import { text } from "../../../i18n/text";
import type { WorkloadView } from "../../../worker/protocol/protocol";
import type { PromptChoice } from "../navigation/layers";

type Images = Pick<WorkloadView, "images" | "earlierImages">;

const DEMO_IMAGE_PREFIX = "kubarium/";
const WEB = `${DEMO_IMAGE_PREFIX}web:`;
const BROKEN = `${WEB}broken`;

/** Increments the image's version: `web:1.0` → `web:2.0`, but `nginx:1.28` → `nginx:1.29`. */
function nextVersion(image: string): string | undefined {
  const [, name, major, minor] = /^(.+:v?)(\d+)(?:\.(\d+))?[^/:]*$/.exec(image) ?? [];
  if (name === undefined || image.startsWith(`${DEMO_IMAGE_PREFIX}nothing`)) return undefined;
  if (image.startsWith(DEMO_IMAGE_PREFIX)) return `${name}${Number(major) + 1}.0`;
  return minor === undefined ? `${name}${Number(major) + 1}` : `${name}${major}.${Number(minor) + 1}`;
}

/** The next version, if it is known to exist. The broken tag is followed by the version after the highest so far. */
export function nextImageOf({ images: [current = ""], earlierImages = [] }: Images): string | undefined {
  const highest = earlierImages
    .filter((image) => image.startsWith(WEB))
    .toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }));
  const last = current === BROKEN ? highest.at(-1) : current;
  return last?.startsWith(DEMO_IMAGE_PREFIX) ? nextVersion(last) : undefined;
}

export const brokenImageOf = ({ images: [current = ""] }: Images): string | undefined =>
  current.startsWith(WEB) && current !== BROKEN ? BROKEN : undefined;

export function imageChoices({
  images: [current = ""],
  earlierImages = [],
}: Images): readonly PromptChoice[] {
  const next = nextVersion(current);
  return [
    ...earlierImages.map((value) => ({ value, note: text.images.before })),
    ...(next === undefined ? [] : [{ value: next, note: text.images.next }]),
    { value: `${DEMO_IMAGE_PREFIX}slow-start:1.0`, note: text.images.slow },
    { value: `${DEMO_IMAGE_PREFIX}crash:1.0`, note: text.images.crash },
    { value: `${DEMO_IMAGE_PREFIX}nothing:1.0`, note: text.images.missing },
  ].filter(({ value }, at, all) => all.findLastIndex((other) => other.value === value) === at);
}
