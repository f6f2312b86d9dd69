/** Suggested images for "set image". Each demonstrates a different rollout outcome. */
import { text } from "../../../i18n/text";
import type { PromptChoice } from "../navigation/layers";

const DEMO_IMAGE_PREFIX = "kubarium/";

/** Increments the image's version: `web:1.0` → `web:2.0`, but `nginx:1.28` → `nginx:1.29`. */
function nextVersion(image: string): string | undefined {
  const [, name, major, minor] = /^(.+:v?)(\d+)(?:\.(\d+))?[^/:]*$/.exec(image) ?? [];
  if (name === undefined) return undefined;
  if (image.startsWith(DEMO_IMAGE_PREFIX)) return `${name}${Number(major) + 1}.0`;
  return minor === undefined ? `${name}${Number(major) + 1}` : `${name}${major}.${Number(minor) + 1}`;
}

/** `earlier`: the workload's previous images, for reverting a bad update. */
export function imageChoices(current: string, earlier: readonly string[] = []): readonly PromptChoice[] {
  const next = current.startsWith(`${DEMO_IMAGE_PREFIX}nothing`) ? undefined : nextVersion(current);
  const before = [...new Set(earlier)].filter((image) => image !== "" && image !== current);
  return [
    ...before.map((value) => ({ value, note: text.images.before })),
    ...(next === undefined ? [] : [{ value: next, note: text.images.next }]),
    { value: `${DEMO_IMAGE_PREFIX}slow-start:1.0`, note: text.images.slow },
    { value: `${DEMO_IMAGE_PREFIX}crash:1.0`, note: text.images.crash },
    { value: `${DEMO_IMAGE_PREFIX}nothing:1.0`, note: text.images.missing },
  ];
}
