/** The kinds that `flux` knows: what it calls them, and what its flags make of them. */
import { formatGoDuration, parseGoDuration } from "../kit/kubectl";
import type { Options } from "../kit/shell";

export interface Kind {
  /** As it is typed. */
  readonly typed: RegExp;
  readonly apiVersion: string;
  readonly kind: string;
  /** As messages have it. */
  readonly words: string;
  /** Where its status has a revision, and what was done with that. */
  readonly revision: readonly [path: string, verb: "fetched" | "applied"];
  /** The spec; a text: which flag is missing. */
  readonly spec: (given: Options, values: unknown) => object | string;
}

/** Long flags, by the letters that stand for them here. */
export const FLAGS = {
  flags: "EAWPVsCD",
  values: "nubgiopTrhcvf",
  optional: "Rw",
  long: {
    namespace: "n",
    url: "u",
    branch: "b",
    tag: "g",
    interval: "i",
    source: "o",
    path: "p",
    "target-namespace": "T",
    "retry-interval": "r",
    "health-check-timeout": "h",
    chart: "c",
    "chart-version": "v",
    values: "f",
    prune: "R",
    wait: "w",
    export: "E",
    "all-namespaces": "A",
    watch: "W",
    pre: "P",
    version: "V",
    silent: "s",
    "create-target-namespace": "C",
    "with-source": "D",
  },
} as const;

const isOn = (given: Options, flag: string): boolean => given.has(flag) && given.value(flag) !== "false";

/** As Go prints it: `30m0s`. */
function duration(text: string | undefined): string | undefined {
  const length = parseGoDuration(text ?? "");
  return typeof length === "number" ? formatGoDuration(length) : text;
}

const interval = (given: Options): string | undefined => duration(given.value("i") ?? "1m");

/** `KIND/NAME.NAMESPACE`, of which the name is enough. */
function sourceRef(given: Options, usual: string): object | undefined {
  const [, kind = usual, name, namespace] =
    /^(?:(\w+)\/)?([^.]+)(?:\.(.+))?$/.exec(given.value("o") ?? "") ?? [];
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
      if (!given.has("u")) return "url is required";
      if (!given.has("b") && !given.has("g"))
        return "a Git ref is required, use one of the following: --branch or --tag";
      return {
        interval: interval(given),
        ref: { branch: given.value("b"), tag: given.value("g") },
        url: given.value("u"),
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
      given.has("u") ? { interval: interval(given), url: given.value("u") } : "url is required",
  },
  {
    typed: /^(?:helmreleases?|hr)\b/,
    apiVersion: "helm.toolkit.fluxcd.io/v2",
    kind: "HelmRelease",
    words: "helmrelease",
    revision: ["status.lastAttemptedRevision", "applied"],
    spec(given, values) {
      if (!given.has("c")) return "chart or chart-ref is required";
      const chart = {
        chart: given.value("c"),
        sourceRef: sourceRef(given, "HelmRepository"),
        version: given.value("v"),
      };
      const install = given.has("C") ? { createNamespace: true } : undefined;
      return {
        chart: { spec: chart },
        install,
        interval: interval(given),
        targetNamespace: given.value("T"),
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
      given.has("o")
        ? {
            interval: interval(given),
            path: given.value("p") ?? "./",
            prune: isOn(given, "R"),
            retryInterval: duration(given.value("r")),
            sourceRef: sourceRef(given, "GitRepository"),
            targetNamespace: given.value("T"),
            timeout: duration(given.value("h")),
            wait: isOn(given, "w") || undefined,
          }
        : "source is required",
  },
];
