/** Labels the objects of an updated workload with the versions of their images. */
import { at, recordsIn, textIn } from "../../shared/data/record";
import { parseImageReference } from "../../shared/kubernetes/image-reference";
import type { ApiObject } from "../../kubernetes/api/types";
import { REVISION } from "../../kubernetes/controllers/deployment/annotations";
import { templateOf } from "./workload";

interface Versioned {
  readonly object: ApiObject | undefined;
  readonly replicaSets: readonly ApiObject[];
  readonly pods: readonly ApiObject[];
}

/** Stored objects are immutable. */
const known = new WeakMap<ApiObject, readonly string[]>();

export function imagesOf(object: ApiObject): readonly string[] {
  const images =
    known.get(object) ??
    recordsIn(at(templateOf(object) ?? at(object, "data.spec.template"), "spec.containers")).map((one) =>
      textIn(one, "image"),
    );
  known.set(object, images);
  return images;
}

const countOf = (values: readonly (string | undefined)[]): number => new Set(values).size;

/**
 * The tag of the first container whose image differs among the objects, or the image's name if tags are ambiguous.
 * Empty while all images are equal, unless the workload is a Deployment with an earlier revision.
 */
export function imageVersionsOf({ object, replicaSets, pods }: Versioned): ReadonlyMap<ApiObject, string> {
  if (!object) return new Map();
  const objects = [object, ...replicaSets, ...pods];
  const lists = objects.map(imagesOf);
  const byContainer = imagesOf(object).map((_, index) => lists.map((list) => list[index] ?? ""));
  const isUpdated = Number(object.metadata.annotations?.[REVISION]) > 1;
  const images = byContainer.find((all) => countOf(all) > 1) ?? (isUpdated ? byContainer[0] : undefined);
  if (!images) return new Map();
  const tags = images.map((image) => (image.includes("@") ? undefined : parseImageReference(image)?.tag));
  const labels = countOf(tags) === countOf(images) ? tags : images.map((image) => image.split("/").at(-1));
  return new Map(objects.map((one, index) => [one, labels[index] ?? ""]));
}
