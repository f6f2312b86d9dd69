/** Downward API values, for environment variables and volume files. */
import { metadataField } from "../../../api/field-path";
import { milliValue, value } from "../../../api/notation/quantity";
import type { Container, Pod } from "../../../api/types";

/** Node information available to the downward API. */
export interface PodPlace {
  readonly podIp: string;
  readonly hostIp: string;
  /** The default for containers without limits. */
  readonly allocatable: Readonly<Record<string, string>>;
}

/** The value of a `fieldRef` (`pkg/kubelet/kubelet_pods.go` podFieldSelectorRuntimeValue). */
export function fieldValue(path: string, pod: Pod, { podIp, hostIp }: PodPlace): string {
  switch (path) {
    case "spec.nodeName":
      return pod.spec.nodeName ?? "";
    case "spec.serviceAccountName":
      return pod.spec.serviceAccountName ?? "";
    case "status.podIP":
    case "status.podIPs":
      return podIp;
    case "status.hostIP":
    case "status.hostIPs":
      return hostIp;
    default:
      return metadataField(pod, path) ?? "";
  }
}

/**
 * The value of a `resourceFieldRef`, in whole divisors, rounded up (`pkg/api/v1/resource/helpers.go`
 * ExtractContainerResourceValue).
 */
export function resourceValue(
  { resource, divisor = "1" }: { readonly resource: string; readonly divisor?: string },
  { resources = {} }: Container,
  { allocatable }: PodPlace,
): string {
  const dot = resource.indexOf(".");
  const name = resource.slice(dot + 1);
  const isLimit = resource.startsWith("limits.");
  const own = (isLimit ? resources.limits : resources.requests)?.[name];
  const amount = own ?? (isLimit ? allocatable[name] : undefined) ?? "0";
  const measure = name === "cpu" ? milliValue : value;
  return String(Math.ceil(measure(amount) / (measure(divisor) || measure("1"))));
}
