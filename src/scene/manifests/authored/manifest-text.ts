/** Writes an object as YAML in the style of a hand-written manifest. */
import { Document, visit } from "yaml";
import type { Shape } from "../../../kubernetes/api/schema/shape";
import { needsDoubleQuotes } from "../../../shared/text/yaml-scalar";
import { isRecord } from "../../../shared/data/record";
import { shapeAt } from "./filter-fields";

/** The customary order of fields. `*` stands for all others, which keep their order. */
const ORDER: readonly string[] = [
  "apiVersion apiGroup kind metadata name namespace labels annotations image imagePullPolicy command args type",
  "schedule serviceName replicas scaleTargetRef minReplicas maxReplicas selector podSelector policyTypes",
  "ingressClassName host path pathType containerPort port targetPort key operator value apiGroups from to",
  "accessModes requests limits ports env envFrom subjects",
  "*",
  "verbs volumeMounts initContainers containers volumes template jobTemplate volumeClaimTemplates",
  "spec data stringData",
].flatMap((names) => names.split(" "));

const rankOf = (key: string): number => ORDER.indexOf(ORDER.includes(key) ? key : "*");

function ordered(value: unknown, shape: Shape | undefined): unknown {
  if (Array.isArray(value)) return value.map((item) => ordered(item, shapeAt(shape, 0)));
  if (!isRecord(value)) return value;
  const entries = Object.entries(value);
  // The keys of labels and data are the author's own.
  if (typeof shape !== "object" || !("map" in shape)) entries.sort(([a], [b]) => rankOf(a) - rankOf(b));
  return new Map(entries.map(([key, member]) => [key, ordered(member, shapeAt(shape, key))]));
}

export function manifestText(object: unknown, shape: Shape | undefined): string {
  const document = new Document(ordered(object, shape), { aliasDuplicateObjects: false });
  visit(document, {
    Scalar(_key, node) {
      if (needsDoubleQuotes(node.value)) node.type = "QUOTE_DOUBLE";
    },
  });
  return document.toString({ lineWidth: 0, blockQuote: "literal", doubleQuotedAsJSON: true });
}
