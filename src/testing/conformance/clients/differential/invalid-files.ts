/** Manifests for the error cases. */
export const INVALID_FILES: Readonly<Record<string, string>> = {
  "broken.yaml": "apiVersion: v1\nkind: Pod\n  metadata: x\n",
  "half-found.yaml": [
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: gone}\n",
    "apiVersion: v1\nkind: Frob\nmetadata: {name: x}\n",
    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: gone-too}\n",
    "apiVersion: v1\nkind: Service\nmetadata: {name: kubernetes}\n",
  ].join("---\n"),
  "unknown-kind.yaml": "apiVersion: example.org/v9\nkind: Frob\nmetadata: {name: x}\n",
  "unknown-field.yaml":
    "apiVersion: v1\nkind: Pod\nmetadata: {name: x}\nspec: {containers: [{name: c, imag: y, image: z}]}\n",
  "invalid.yaml":
    "apiVersion: v1\nkind: Pod\nmetadata: {name: X_Y}\nspec:\n  restartPolicy: Sometimes\n" +
    "  containers: [{name: c, image: '', ports: [{containerPort: 99999}]}]\n",
  "empty.yaml": "",
  "widget-wrong.yaml":
    "apiVersion: example.org/v1\nkind: Widget\nmetadata: {name: small, namespace: shop}\n" +
    "spec: {size: 0, color: green}\n",
};
