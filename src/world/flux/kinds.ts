/** The kinds that `flux` supports, with their CLI names and flag mappings. */
import { formatGoDuration, parseGoDuration } from "../kit/api";
import type { GoFlags } from "../kit/shared";

export interface Kind {
  /** Matches the kind's name on the command line. */
  readonly typed: RegExp;
  readonly apiVersion: string;
  readonly kind: string;
  /** The name used in messages. */
  readonly words: string;
  /** The status path of the revision, and the verb used to report it. */
  readonly revision: readonly [path: string, verb: "fetched" | "applied"];
  /** Builds the spec, or returns an error message for a missing flag. */
  readonly spec: (given: GoFlags, values: unknown) => object | string;
}

/** Normalizes a duration to Go's format, e.g. `30m0s`. */
function duration(text: string | undefined): string | undefined {
  const length = parseGoDuration(text ?? "");
  return typeof length === "number" ? formatGoDuration(length) : text;
}

const interval = (given: GoFlags): string | undefined => duration(given.value("interval") ?? "1m");

/** Parses `KIND/NAME.NAMESPACE`. Only the name is required. */
function sourceRef(given: GoFlags, usual: string): object | undefined {
  const [, kind = usual, name, namespace] =
    /^(?:(\w+)\/)?([^.]+)(?:\.(.+))?$/.exec(given.value("source") ?? "") ?? [];
  return name === undefined ? undefined : { kind, name, namespace };
}

export const KINDS: readonly Kind[] = [
  {
    typed: /^sources? git\b/,
    apiVersion: "source.toolkit.fluxcd.io/v1",
    kind: "GitRepository",
    words: "source git",
    revision: ["status.artifact.revision", "fetched"],
    spec(given) {
      if (!given.has("url")) return "url is required";
      if (!given.has("branch") && !given.has("tag"))
        return "a Git ref is required, use one of the following: --branch or --tag";
      return {
        interval: interval(given),
        ref: { branch: given.value("branch"), tag: given.value("tag") },
        url: given.value("url"),
      };
    },
  },
  {
    typed: /^sources? helm\b/,
    apiVersion: "source.toolkit.fluxcd.io/v1",
    kind: "HelmRepository",
    words: "source helm",
    revision: ["status.artifact.revision", "fetched"],
    spec: (given) =>
      given.has("url") ? { interval: interval(given), url: given.value("url") } : "url is required",
  },
  {
    typed: /^(?:helmreleases?|hr)\b/,
    apiVersion: "helm.toolkit.fluxcd.io/v2",
    kind: "HelmRelease",
    words: "helmrelease",
    revision: ["status.lastAttemptedRevision", "applied"],
    spec(given, values) {
      if (!given.has("chart")) return "chart or chart-ref is required";
      const chart = {
        chart: given.value("chart"),
        sourceRef: sourceRef(given, "HelmRepository"),
        version: given.value("chart-version"),
      };
      const install = given.has("create-target-namespace") ? { createNamespace: true } : undefined;
      return {
        chart: { spec: chart },
        install,
        interval: interval(given),
        targetNamespace: given.value("target-namespace"),
        values,
      };
    },
  },
  {
    typed: /^(?:kustomizations?|ks)\b/,
    apiVersion: "kustomize.toolkit.fluxcd.io/v1",
    kind: "Kustomization",
    words: "kustomization",
    revision: ["status.lastAppliedRevision", "applied"],
    spec: (given) =>
      given.has("source")
        ? {
            interval: interval(given),
            path: given.value("path") ?? "./",
            prune: given.has("prune"),
            retryInterval: duration(given.value("retry-interval")),
            sourceRef: sourceRef(given, "GitRepository"),
            targetNamespace: given.value("target-namespace"),
            timeout: duration(given.value("health-check-timeout")),
            wait: given.has("wait") || undefined,
          }
        : "source is required",
  },
];
