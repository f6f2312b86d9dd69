/** Validation of the reported health of a container's devices (`validateContainerStatusAllocatedResourcesStatus`). */
import { duplicate, invalid, notSupported, required, tooLong } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Container, ContainerStatus, PodSpec } from "../../types";

/** Adds fields missing from `kubernetes-types`. */
interface Status extends ContainerStatus {
  readonly allocatedResourcesStatus?: readonly {
    readonly name: string;
    readonly resources?: readonly {
      readonly resourceID: string;
      readonly health?: string;
      readonly message?: string;
    }[];
  }[];
}

const HEALTH: readonly string[] = ["Healthy", "Unhealthy", "Unknown"];
const MESSAGE_MAX = 1024;

export function validateHealth(
  statuses: readonly Status[] = [],
  { containers = [], initContainers = [], ephemeralContainers = [] }: Partial<PodSpec>,
  field: string,
  errors: FieldError[],
): void {
  const all: readonly Container[] = [...containers, ...initContainers, ...ephemeralContainers];
  for (const [i, { name, allocatedResourcesStatus: reported = [] }] of statuses.entries()) {
    const container = all.find((one) => one.name === name);
    for (const [j, device] of reported.entries()) {
      const at = `${field}[${i}].allocatedResourcesStatus[${j}]`;
      if (container !== undefined) validateName(device.name, container, `${at}.name`, errors);
      const seen = new Set<string>();
      for (const [k, { resourceID: id, health = "", message }] of (device.resources ?? []).entries()) {
        const here = `${at}.resources[${k}]`;
        if (!HEALTH.includes(health)) errors.push(notSupported(`${here}.health`, health, HEALTH));
        if (message === "") errors.push(required(`${here}.message`, "must be non-empty if specified"));
        else if ((message ?? "").length > MESSAGE_MAX) errors.push(tooLong(`${here}.message`, MESSAGE_MAX));
        if (seen.has(id)) errors.push(duplicate(`${here}.resourceID`, id));
        seen.add(id);
      }
    }
  }
}

function validateName(
  name: string,
  { resources = {} }: Container,
  field: string,
  errors: FieldError[],
): void {
  const { requests = {} } = resources;
  const claims: readonly { name: string; request?: string }[] = resources.claims ?? [];
  if (!name.startsWith("claim:")) {
    if (requests[name] !== undefined) return;
    errors.push(invalid(field, name, "must match one of the container's resource requests"));
    return;
  }
  const claimNames = claims.map(
    ({ name: claim, request }) => `claim:${claim}${request ? `/${request}` : ""}`,
  );
  if (claimNames.includes(name)) return;
  const form = "a format 'claim:<claimName>/<request>' or 'claim:<claimName>' if request is empty";
  errors.push(invalid(field, name, `must match one of the container's resource claims in ${form}`));
}
