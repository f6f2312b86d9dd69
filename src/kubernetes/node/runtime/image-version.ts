import type { ContainerContext } from "./container-context";

/** The version that a container's program reports: the one in its tag, or else `newest`. */
export function versionOf({ container }: Pick<ContainerContext, "container">, newest: string): string {
  const tag = /:v?(\d+(?:\.\d+)*)[^/:@]*(?:@.*)?$/.exec(container.runs ?? container.image)?.[1];
  if (tag === undefined) return newest;
  // A tag such as `1.27` resolves to its latest patch release.
  if (tag.split(".").length < newest.split(".").length && newest.startsWith(`${tag}.`)) return newest;
  return tag;
}
