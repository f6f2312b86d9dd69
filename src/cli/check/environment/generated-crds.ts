/** Generates CustomResourceDefinitions for the custom resources in the manifests. */
import { isRecord, textIn } from "../../../shared/data/record";
import { APPROVAL } from "../../../kubernetes/api/custom/validate-definition";
import { resources } from "../../../kubernetes/api/registry";
import type { Fields } from "../../../engine/twin/reading/objects";

/** An unknown kind in these groups is a typo, a removed API or a kustomize file. */
const BUILT_IN_GROUPS: ReadonlySet<string> = new Set([
  ...resources.map(({ group }) => group),
  "kustomize.config.k8s.io",
]);

const OPEN_SCHEMA = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };

interface CustomKind {
  readonly group: string;
  readonly kind: string;
  readonly versions: Set<string>;
  readonly scope: string;
}

export function definitionsFor(manifests: readonly Fields[]): readonly Fields[] {
  const wanted = new Map<string, CustomKind>();
  for (const { apiVersion, kind, metadata } of manifests) {
    if (typeof apiVersion !== "string" || typeof kind !== "string" || !isRecord(metadata)) continue;
    const [group = "", version = ""] = apiVersion.split("/");
    if (!group.includes(".") || BUILT_IN_GROUPS.has(group) || version === "") continue;
    // A built-in kind in a group such as `network.k8s.io` is a typo.
    if (/(?:^|\.)k8s\.io$/.test(group) && resources.some((known) => known.kind === kind)) continue;
    const scope =
      kind.startsWith("Cluster") && metadata["namespace"] === undefined ? "Cluster" : "Namespaced";
    const one = wanted.get(`${group}/${kind}`) ?? { group, kind, versions: new Set(), scope };
    one.versions.add(version);
    wanted.set(`${group}/${kind}`, one);
  }
  for (const { kind, spec } of manifests)
    if (kind === "CustomResourceDefinition" && isRecord(spec))
      wanted.delete(`${textIn(spec, "group")}/${textIn(spec["names"], "kind")}`);
  return [...wanted.values()].map(definitionOf);
}

function definitionOf({ group, kind, versions, scope }: CustomKind): Fields {
  const singular = kind.toLowerCase();
  const plural = `${singular.replace(/(?<=[^aeiou])y$/, "ie").replace(/s$/, "se")}s`;
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    // Groups below `k8s.io` need the annotation, as those of the Gateway API and of volume snapshots.
    metadata: { name: `${plural}.${group}`, annotations: { [APPROVAL]: "unapproved, made up" } },
    spec: {
      group,
      scope,
      names: { kind, plural, singular },
      versions: [...versions].map((name, i) => ({
        name,
        served: true,
        storage: i === 0,
        schema: OPEN_SCHEMA,
      })),
    },
  };
}
