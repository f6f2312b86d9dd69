import type { Pod } from "../../../api/types";
import { objectRef } from "../../../client/event-recorder";

const FIELDS = ["containers", "initContainers", "ephemeralContainers"] as const;

/** The subject of an Event about a container, or the pod itself if it has no container of that name. */
export function containerRef(pod: Pod, name: string): ReturnType<typeof objectRef> {
  const field = FIELDS.find((it) => pod.spec[it]?.some((container) => container.name === name));
  return field ? objectRef(pod, `spec.${field}{${name}}`) : objectRef(pod);
}
