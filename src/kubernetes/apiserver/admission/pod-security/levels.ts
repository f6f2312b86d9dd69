/** Parses a namespace's Pod Security labels (`k8s.io/pod-security-admission/api/helpers.go`). */
import { own } from "../../../../shared/data/own";
import { invalid, type FieldError } from "../../../api/field-error";
import type { Labels } from "../../../api/types";

/** Ordered from least to most restrictive. */
export const LEVELS = ["privileged", "baseline", "restricted"] as const;
export type Level = (typeof LEVELS)[number];

/** A level pinned to a Kubernetes minor version. */
export interface Standard {
  readonly level: Level;
  /** The minor version; Infinity for the latest. */
  readonly version: number;
}

export interface NamespaceStandards {
  readonly enforce: Standard;
  readonly warn: Standard;
  readonly errors: readonly FieldError[];
}

const PREFIX = "pod-security.kubernetes.io/";

export function standardsOf(labels: Labels): NamespaceStandards {
  const errors: FieldError[] = [];
  const refuse = (label: string, value: string, text: string): void =>
    void errors.push(invalid(`metadata.labels[${label}]`, value, text));
  const standard = (mode: string, otherwise: Level): Standard => {
    const [label, versionLabel] = [`${PREFIX}${mode}`, `${PREFIX}${mode}-version`];
    const [value, version = "latest"] = [own(labels, label), own(labels, versionLabel)];
    let level = value === undefined ? "privileged" : LEVELS.find((known) => known === value);
    if (level === undefined) {
      refuse(label, value ?? "", `must be one of ${LEVELS.join(", ")}`);
      level = otherwise;
    }
    const minor = /^v1\.(0|[1-9]\d*)$/.exec(version)?.[1];
    if (minor === undefined && version !== "latest")
      refuse(versionLabel, version, 'must be "latest" or "v1.x"');
    return { level, version: minor === undefined ? Infinity : Number(minor) };
  };
  // An invalid label falls back to restricted for enforce, and to privileged for audit and warn.
  const enforce = standard("enforce", "restricted");
  standard("audit", "privileged");
  const warn = standard("warn", "privileged");
  const hasLabel = (label: string): boolean => own(labels, PREFIX + label) !== undefined;
  // The warn level defaults to the enforce level.
  if (hasLabel("warn") || own(labels, `${PREFIX}enforce`) !== enforce.level) return { enforce, warn, errors };
  return { enforce, warn: hasLabel("warn-version") ? { ...warn, level: enforce.level } : enforce, errors };
}

/** Formats a standard for messages, e.g. `restricted:latest`. */
export const standardText = ({ level, version }: Standard): string =>
  `${level}:${version === Infinity ? "latest" : `v1.${version}`}`;
