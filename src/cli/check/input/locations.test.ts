import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { Violation, WorkloadFinding } from "../evaluation/findings";
import { fixFor } from "../evaluation/fixes";
import { withLocations } from "./locations";
import { PIPED } from "./manifests";

const VIOLATION: Violation = {
  workload: "Deployment/default/web",
  future: "lose",
  kind: "too-few-replicas",
  endless: false,
};
const FINDING: WorkloadFinding = {
  ...VIOLATION,
  ...fixFor(VIOLATION, [], false),
  status: "new",
  futures: [],
  sentences: [],
};
const YAML = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  replicas: 1\n";
const JSON_TEXT =
  '{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},\n\t"spec":{"replicas":1}}';
const AUTOSCALER =
  "kind: HorizontalPodAutoscaler\nspec: {minReplicas: 1, scaleTargetRef: {kind: Deployment, name: web}}";

it.each([
  ["one document", YAML, 1, 5],
  ["CRLF and comments", `kind: A\n--- # b\n\n# replicas: 2\n${YAML}`.replaceAll("\n", "\r\n"), 5, 9],
  ["a list", `kind: List\nother:\n- a\nitems:\n- kind: B\n\n- ${YAML.replaceAll("\n", "\n  ")}`, 7, 11],
  ["a JSON stream", `{"kind":"A"}\n---\n{"kind":"B"}\n${JSON_TEXT}`, 4, 5],
  ["a workload with an autoscaler", `${YAML}---\n${AUTOSCALER}`, 1, 8],
  ["a workload without the field", YAML.replace("replicas", "minReadySeconds"), 1, undefined],
])("locates the object and the field to fix in %s", (_, text, line, fixLine) => {
  const [finding] = withLocations([FINDING], [{ place: "a.yaml", text }]);
  expect([finding?.line, finding?.fixAt?.line]).toEqual([line, fixLine]);
});

it("points at the strategy when a rollout stops the only replica", () => {
  const finding = { ...FINDING, ...fixFor({ ...VIOLATION, future: "restart" }, [], false) };
  const text = `${YAML}  strategy: {type: Recreate}\n`;
  expect(withLocations([finding], [{ place: "a.yaml", text }])[0]?.fixAt?.line).toBe(6);
});

it.each([
  ["web", "charts/web"],
  ["web", "teams/shop/deploy/charts/frontend"],
  ["shop/charts/web", "charts/web"],
])("finds the template of the chart %s in %s, also below another chart", (chart, folder) => {
  const root = mkdtempSync(path.join(tmpdir(), "charts-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const file = path.join(root, folder, "templates/a.yaml");
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, "spec:\n  replicas: {{ .Values.replicas }}\n");
  writeFileSync(path.join(root, "Chart.yaml"), "name: other");
  writeFileSync(path.join(root, folder, "Chart.yaml"), "name: web");
  const text = `---\n# Source: ${chart}/templates/a.yaml\n${YAML}`;
  expect(withLocations([FINDING], [{ place: PIPED, text }], root)).toEqual([
    { ...FINDING, file, fixAt: { file, line: 2 } },
  ]);
});

it("reports a file path for findings from stdin only if there is a Helm `# Source:` comment", () => {
  const texts = [YAML, `# Source: shop/a.yaml\n${YAML}`];
  const located = texts.flatMap((text) => withLocations([FINDING], [{ place: PIPED, text }], "nowhere"));
  expect(located.map(({ file }) => file)).toEqual([undefined, "shop/a.yaml"]);
});
