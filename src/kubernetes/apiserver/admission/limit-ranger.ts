/**
 * Applies the defaults of a namespace's LimitRanges and enforces their bounds
 * (`plugin/pkg/admission/limitranger/admission.go`). Few namespaces have any, so the implementation loads lazily.
 */
import { Lazy } from "../../../shared/lazy";
import { limitRanges } from "../../api/kinds/limit-range";
import { persistentVolumeClaims } from "../../api/kinds/persistent-volume-claim";
import { pods } from "../../api/kinds/pod";
import type { LimitRange, LimitRangeItem } from "../../api/types";
import type { Caches } from "../cache/caches";
import type { AdmissionAttributes, AdmissionPlugin, Verdict } from "./plugin";

type Step = (attributes: AdmissionAttributes, items: readonly LimitRangeItem[]) => Verdict;

export const limitByRanges = new Lazy<{ readonly fill: Step; readonly check: Step }>(
  "the limits of namespaces",
);

const plugin = (step: "fill" | "check"): AdmissionPlugin => ({
  name: "LimitRanger",
  isValidating: step === "check",
  handles(def, subresource, operation) {
    if (subresource === "resize") return def === pods;
    if (subresource !== "" || operation === "DELETE") return false;
    // Other pod updates cannot change limited resources.
    return def === pods ? operation === "CREATE" : def === persistentVolumeClaims;
  },
  admit(attributes, { caches }) {
    const items = itemsOf(caches, attributes.namespace);
    return items.length === 0 ? undefined : limitByRanges.get()[step](attributes, items);
  },
});

export const limitDefaults = plugin("fill");
export const limitRanger = plugin("check");

function itemsOf(caches: Caches, namespace: string): LimitRangeItem[] {
  const items: LimitRangeItem[] = [];
  for (const range of caches.of(limitRanges).inNamespace(namespace)) {
    items.push(...((range as LimitRange).spec.limits ?? []));
  }
  return items;
}
