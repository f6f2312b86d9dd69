import type { UpcomingCluster } from "../../core/session/startup-progress";

const MAX_PER_ROW = 12;

const fieldOf = (value: unknown, key: string): unknown => Reflect.get(Object(value), key);

/** Parses only a saved session's header, since the rest may have many megabytes. The worker validates it all. */
function savedConfig(saved: string): unknown {
  const end = saved.indexOf(',"current":');
  try {
    return fieldOf(JSON.parse(end < 0 ? saved : `${saved.slice(0, end)}}`), "config");
  } catch {
    return undefined;
  }
}

/** Labels of a starting cluster's masters and workers. A full row ends with the number of omitted machines. */
export function machineRows(upcoming: UpcomingCluster): string[][] {
  const config = typeof upcoming === "string" ? savedConfig(upcoming) : upcoming;
  // Only the worker knows the names of these machines.
  const hasCustomNames = (fieldOf(config, "twin") ?? fieldOf(config, "machines")) !== undefined;
  return ["master", "worker"].flatMap((kind) => {
    const count = fieldOf(config, `${kind}s`);
    if (typeof count !== "number" || count < 1) return [];
    const length = count > MAX_PER_ROW ? MAX_PER_ROW - 1 : count;
    const labels = Array.from({ length }, (_, index) => (hasCustomNames ? kind : `${kind}-${index + 1}`));
    return [length < count ? [...labels, `+${count - length}`] : labels];
  });
}
