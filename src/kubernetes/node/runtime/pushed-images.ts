/** The images that a cluster's user has made, and those pushed to registries. */
import { repositoryAndTag, type ImageReference } from "../../../shared/kubernetes/image-reference";
import type { Kernel } from "../../../machine/kernel/kernel";
import type { ImageRecord } from "./cri/types";
import { buildScopeOf, imageOf, lookUpInRegistry, type Absent, type Image } from "./known-images";

/** By `repository:tag` and by `repository@digest`. A digest stays when its tag moves. */
const pushed = new WeakMap<Kernel, Map<string, ImageRecord>>();

/** The references and repositories of the images that the user has built or tagged. */
const made = new WeakMap<Kernel, Set<string>>();

const repositoryOf = (reference: string): string => repositoryAndTag(reference)[0];

/** `repository@digest`. Another name of an image has the same digest in another repository. */
export const repoDigestOf = ({ reference, id }: ImageRecord): string =>
  repositoryOf(reference) + id.slice(id.indexOf("@"));

/** A repository's registry and first path element. A registry with a port is the user's own, and one account. */
const accountOf = (repository: string): string =>
  repository.split("/", /^[^/]*:/.test(repository) ? 1 : 2).join("/");

export function pushImage(kernel: Kernel, image: ImageRecord): void {
  const images = pushed.get(kernel) ?? new Map<string, ImageRecord>();
  const id = repoDigestOf(image);
  const runs = image.runs ?? image.reference;
  for (const reference of [image.reference, id]) images.set(reference, { ...image, reference, id, runs });
  pushed.set(kernel, images);
}

/** Records that a name is the user's own. So is its repository, unless the image `from` came from there. */
export function claimImageName(kernel: Kernel, reference: string, from: string): void {
  const names = (made.get(kernel) ?? new Set<string>()).add(reference);
  if (repositoryOf(from) !== repositoryOf(reference)) names.add(repositoryOf(reference));
  made.set(kernel, names);
}

export const pushedImage = (kernel: Kernel, { full }: ImageReference): ImageRecord | undefined =>
  pushed.get(kernel)?.get(full);

/**
 * Looks up an image as this cluster sees the registries. There is no stand-in for a name that the user has built or
 * tagged, nor in an account to which the user has pushed.
 */
export function lookUpImage(kernel: Kernel, reference: ImageReference): Image | Absent {
  const runs = pushedImage(kernel, reference)?.runs;
  if (runs !== undefined) return imageOf({ image: runs, buildScope: buildScopeOf(kernel) }) ?? "no tag";
  const found = lookUpInRegistry(reference);
  if (typeof found !== "string" && found.isUnknown !== true) return found;
  const repositories = Array.from(pushed.get(kernel)?.keys() ?? [], repositoryOf);
  if (repositories.includes(reference.repository)) return "no tag";
  const names = made.get(kernel);
  const isOwn =
    (typeof found !== "string" && names?.has(reference.repository) === true) ||
    repositories.some((one) => accountOf(one) === accountOf(reference.repository));
  if (!isOwn && typeof found !== "string" && names?.has(reference.full) === true) return "no tag";
  return isOwn && found !== "no tag" ? "no repository" : found;
}
