import type { ContainerContext } from "./container-context";
import { imageOf } from "./image-catalog";

/** What `latest` is, of the servers that tell their version in more than one place. */
export const NEWEST = {
  apache: "2.4.66",
  mariadb: "12.1.2",
  mysql: "9.5.0",
  nginx: "1.29.4",
  postgres: "18.1",
} as const;

/** The version that a container's program says it has: its tag's, or the newest where that names none. */
export function versionOf({ container }: Pick<ContainerContext, "container">, newest: string): string {
  const tag = /:v?(\d+(?:\.\d+)*)[^/:@]*(?:@.*)?$/.exec(container.runs ?? container.image)?.[1];
  if (tag === undefined) return newest;
  // `1.27` is the newest of its patches.
  return tag.split(".").length < newest.split(".").length && newest.startsWith(`${tag}.`) ? newest : tag;
}

type Contained = Pick<ContainerContext, "container">;

/** How the web servers call themselves. */
export function nginxVersion(context: Contained): string {
  // The tag of a system says nothing of its packages.
  const isPackage = imageOf(context.container)?.more?.includes("nginx") === true;
  return `nginx/${isPackage ? NEWEST.nginx : versionOf(context, NEWEST.nginx)}`;
}
export const apacheVersion = (context: Contained): string => `Apache/${versionOf(context, NEWEST.apache)}`;
