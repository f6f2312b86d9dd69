/** Starter texts for a controller without an exercise, and the parser of its sample manifests. */
import { parseAllDocuments } from "yaml";
import { editorMessages } from "../../../i18n/controller-editor";
import { isRecord } from "../../../../shared/data/record";
import type { Manifest } from "../../../../shared/kubernetes/controller-manifests";

export const OWN_CODE = `export const watch = {
  for: "Greeting",
  owns: ["ConfigMap"],
};

export async function reconcile({ name }, k8s) {
  const greeting = await k8s.get("Greeting", name);
  if (!greeting) return;
  const data = { text: "Hello, " + greeting.spec.to };

  const old = await k8s.get("ConfigMap", name);
  if (!old) {
    const ownerReferences = [k8s.ownerRef(greeting)];
    const metadata = { name, ownerReferences };
    await k8s.create({ kind: "ConfigMap", metadata, data });
  } else if (old.data?.text !== data.text) {
    await k8s.patch(old, { data });
  }
}
`;

export const OWN_SAMPLES = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: greetings.example.com
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Greeting, plural: greetings }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
---
apiVersion: example.com/v1
kind: Greeting
metadata:
  name: hello
spec:
  to: world
`;

const isManifest = (value: unknown): value is Manifest =>
  isRecord(value) &&
  isRecord(value["metadata"]) &&
  [value["apiVersion"], value["kind"], value["metadata"]["name"]].every((field) => typeof field === "string");

/** Throws an error for the user if a document is not a named API object. */
export function parseSamples(text: string): Manifest[] {
  return parseAllDocuments(text, { merge: true }).flatMap((document, index) => {
    const [error] = document.errors;
    if (error) throw new Error(`samples.yaml: ${error.message}`);
    const value: unknown = document.toJS();
    if (value === null) return [];
    if (!isManifest(value)) throw new Error(editorMessages().notManifest(index + 1));
    return [value];
  });
}
