import type { PersistentVolumeClaim } from "../types";

export function requestedStorage({ spec }: PersistentVolumeClaim): string {
  return spec.resources?.requests?.["storage"] ?? "0";
}
