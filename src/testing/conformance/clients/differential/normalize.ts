/** Masks random and time-dependent values, the only differences between two clusters with the same seed. */
import { compareText } from "../../../../shared/text/compare";

/** Letters of generated names (apimachinery `pkg/util/rand`). */
const GENERATED = "[bcdfghjklmnpqrstvwxz2456789]";
const RULES: readonly (readonly [RegExp, string])[] = [
  [/\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/g, "UID"],
  [/containerd:\/\/[0-9a-f]{64}\b/g, "containerd://ID"],
  [/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g, "TIME"],
  // Also matches inside a quoted string.
  [/(resourceVersion\\?"?: ?\\?")\d+/g, "$1VERSION"],
  [new RegExp(`(-${GENERATED}{6,10})-${GENERATED}{5}\\b`, "g"), "$1-NAME"],
  [new RegExp(`\\b((?:pod/)?[a-z][a-z0-9-]*)-${GENERATED}{5}\\b`, "g"), "$1-NAME"],
  [/\b10\.\d+\.\d+\.\d+\b/g, "ADDRESS"],
  [/\b(?:\d+[ydhms])+\b/g, "AGE"],
  [/("?nodePort"?: ?)\d+/g, "$10"],
  // The two workstations use different context names.
  [/^Context ".*" modified/gm, 'Context "NAME" modified'],
  // Timestamp and process id in kubectl's log lines.
  [/^([IWE])\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ /gm, "$1 "],
  [/ {2,}/g, "  "],
];

export function maskVolatile(text: string): string {
  return RULES.reduce((rest, [pattern, by]) => rest.replace(pattern, by), text);
}

/** Also normalizes progress and concurrent output, whose order is nondeterministic. */
export function normalizeOutput(line: string, text: string): string {
  const plain = maskVolatile(text);
  const lines = plain.split("\n").filter((l) => l !== "");
  if (line.startsWith("kubectl rollout status")) return lines.at(-1) ?? "";
  if (line.startsWith("kubectl drain")) return lines.sort(compareText).join("\n");
  return plain;
}
