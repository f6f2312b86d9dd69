import { longHash } from "../../shared/encoding/hash";
import type { Container } from "../../kubernetes/api/types";

/** Distinguishes containers with the same name and image. It is equal for a template and for its pods. */
export function containerFingerprint(container: Container): string {
  const { command = [], args = [], env = [], volumeMounts = [] } = container;
  const probes = [container.startupProbe, container.readinessProbe, container.livenessProbe];
  const parts = [
    command,
    args,
    env.map(({ name, value = "" }) => [name, value]),
    // Ignore the ServiceAccount token mount, which admission adds.
    volumeMounts.map(({ mountPath }) => mountPath).filter((path) => !path.startsWith("/var/run/secrets/")),
    probes.map((probe) => probe?.exec?.command),
  ];
  return longHash(JSON.stringify(parts), 2);
}
