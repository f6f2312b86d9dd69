/** Sorts a pod's volumes by their lifetime, and adds the objects from which it gets variables. */
import type { PodDetail, PodVolume } from "../../../../../scene/pod/types";

export type Place = "inside" | "outside";

/** The types of volume that are created and deleted with their pod. */
const INSIDE = new Set(["emptyDir", "ephemeral", "projected", "downwardAPI", "image", "csi", "gitRepo"]);

export const placeOf = ({ type }: Pick<PodVolume, "type">): Place =>
  INSIDE.has(type) ? "inside" : "outside";

export interface DrawnVolume extends Omit<PodVolume, "automatic" | "name"> {
  /** Undefined for a ConfigMap or Secret that only supplies variables. */
  readonly name: string | undefined;
  readonly place: Place;
  /** The containers that get variables from it. */
  readonly readers: readonly string[];
}

/** Those inside the pod come first. */
export function drawnVolumesOf(
  { volumes, variableSources }: Pick<PodDetail, "volumes" | "variableSources">,
  showsDetails: boolean,
): DrawnVolume[] {
  const unmounted = new Set(variableSources);
  const mounted = volumes
    .filter(({ automatic }) => showsDetails || !automatic)
    .map((volume): DrawnVolume => {
      const read = variableSources.find(({ type, name }) => type === volume.type && name === volume.source);
      if (read) unmounted.delete(read);
      const place = placeOf(volume);
      const isMissing = volume.isMissing || read?.isMissing === true;
      return Object.assign({}, volume, { place, isMissing, readers: read?.containers ?? [] } as const);
    });
  return [
    ...mounted.filter(({ place }) => place === "inside"),
    ...mounted.filter(({ place }) => place === "outside"),
    ...Array.from(unmounted, ({ type, name: source, isMissing, containers: readers }): DrawnVolume => ({
      name: undefined,
      type,
      source,
      isMissing,
      readers,
      mounts: [],
      place: "outside",
    })),
  ];
}
