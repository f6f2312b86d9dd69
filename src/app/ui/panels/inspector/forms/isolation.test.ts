/** Changes one field of a generated object in each form, and checks that nothing else changes. */
import { expect, it } from "vitest";
import { mergeSchemaOf } from "../../../../../kubernetes/api/patch/merge-keys";
import { applyStrategicMergePatch } from "../../../../../kubernetes/api/patch/strategic-merge-patch";
import "../../../../../kubernetes/api/schema/all-structs";
import { applyMergePatch } from "../../../../../shared/data/merge-patch";
import { isRecord, listIn } from "../../../../../shared/data/record";
import { quotedWords } from "../../../../../shared/text/shell-word";
import { fc } from "../../../../../testing/harness/property";
import { CREATE_FORMS } from "./create-forms";
import { editLine } from "./edit-command";
import { editFieldsOf } from "./edit-fields";
import { applyValues, rowsOf, type FormField, type Value } from "./fields";
import { getAt, setAt, textAt } from "./object-path";
import { isNumeric } from "./validation";

type Members = Record<string, fc.Arbitrary<unknown>>;

const oneOf = (...values: unknown[]) => fc.constantFrom(...values);
/** A record that may lack any of the `optional` members. */
const record = (required: Members, optional: Members = {}) =>
  fc.record({ ...required, ...optional }, { requiredKeys: Object.keys(required), noNullPrototype: true });
const some = (...items: unknown[]) => fc.shuffledSubarray(items, { minLength: 1 });
const single = (item: fc.Arbitrary<unknown>) => fc.tuple(item);
const strings = (...values: string[]) =>
  fc.dictionary(fc.constantFrom("app", "a.io/b", "constructor"), fc.constantFrom(...values), {
    minKeys: 1,
    noNullPrototype: true,
  });

const labels = strings("", "web", "7");
const amounts = record({}, { cpu: oneOf("1"), memory: oneOf("1Gi"), "nvidia.com/gpu": oneOf("1") });
const probe = oneOf(
  { httpGet: { port: "http", scheme: "HTTPS" }, failureThreshold: 9 },
  { httpGet: { path: "/", port: 80 }, periodSeconds: 5 },
  { exec: { command: ["true"] } },
);
const container = (name: string) =>
  record(
    { name: oneOf(name), image: oneOf("nginx") },
    {
      resources: record({}, { requests: amounts, limits: amounts }),
      env: some({ name: "Z" }, { name: "B", value: " $(Z)\n" }, { name: "C", value: "1" }),
      args: oneOf(["-v"]),
      readinessProbe: probe,
      livenessProbe: probe,
    },
  );
const podSpec = record(
  { containers: fc.tuple(container("a"), container("b")) },
  {
    nodeSelector: labels,
    tolerations: some(
      { operator: "Exists" },
      { key: "a", operator: "Equal", effect: "NoExecute" },
      { key: "b", value: "c" },
      { key: "d", operator: "Gt", value: "9" },
    ),
    topologySpreadConstraints: some(
      { topologyKey: "kubernetes.io/hostname", maxSkew: 2, whenUnsatisfiable: "DoNotSchedule" },
      { topologyKey: "zone", maxSkew: 1, whenUnsatisfiable: "ScheduleAnyway" },
    ),
  },
);
const workload = (others: Members) => ({
  spec: record({
    selector: record({ matchLabels: labels }),
    template: record({ spec: podSpec }),
    ...others,
  }),
});
const strategy = oneOf({ type: "Recreate" }, { type: "RollingUpdate", rollingUpdate: { maxSurge: "25%" } });
const ingressRule = record(
  {
    http: record({
      paths: single(
        record(
          {
            pathType: oneOf("Exact", "ImplementationSpecific"),
            backend: oneOf({ service: { name: "web", port: { number: 80 } } }),
          },
          { path: oneOf("/a") },
        ),
      ),
    }),
  },
  { host: oneOf("a.example") },
);
const policyRule = record(
  {},
  {
    from: some({ podSelector: { matchLabels: { app: "web" } } }, { ipBlock: { cidr: "10.0.0.0/8" } }),
    ports: some({ protocol: "UDP" }, { port: 80, endPort: 90 }, { port: "http" }),
  },
);
const cpuMetric = { resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 50 } } };

const KINDS: readonly (readonly [kind: string, apiVersion: string, body: Members])[] = [
  ["Deployment", "apps/v1", workload({ replicas: oneOf(0, 3), strategy })],
  ["StatefulSet", "apps/v1", workload({ replicas: oneOf(1) })],
  ["DaemonSet", "apps/v1", workload({})],
  ["Pod", "v1", { spec: podSpec }],
  [
    "Node",
    "v1",
    {
      spec: record(
        {},
        {
          taints: some(
            { key: "a", effect: "NoExecute", timeAdded: "2026-01-01T00:00:00Z" },
            { key: "b", value: "c", effect: "NoSchedule" },
          ),
        },
      ),
    },
  ],
  [
    "Service",
    "v1",
    {
      spec: record(
        { type: oneOf("ClusterIP", "NodePort", "ExternalName") },
        {
          selector: labels,
          ports: some({ port: 53, protocol: "UDP", nodePort: 30_053 }, { port: 80, targetPort: "http" }),
        },
      ),
    },
  ],
  ["ConfigMap", "v1", { data: strings("", " a\r\n", "yes"), binaryData: oneOf({ b: "/w==" }) }],
  ["Secret", "v1", { data: strings("", "w7w=", "77u/YQ==", "YQo=") }],
  [
    "Ingress",
    "networking.k8s.io/v1",
    { spec: record({ rules: fc.tuple(ingressRule, ingressRule) }, { tls: oneOf([{ hosts: ["a"] }]) }) },
  ],
  [
    "NetworkPolicy",
    "networking.k8s.io/v1",
    {
      spec: record(
        { podSelector: record({}, { matchLabels: labels }), ingress: single(policyRule) },
        { egress: oneOf([{}]) },
      ),
    },
  ],
  [
    "HorizontalPodAutoscaler",
    "autoscaling/v2",
    {
      spec: record({ minReplicas: oneOf(1), maxReplicas: oneOf(9), metrics: some(cpuMetric, { pods: {} }) }),
    },
  ],
  [
    "PodDisruptionBudget",
    "policy/v1",
    { spec: oneOf({ minAvailable: 1, selector: {} }, { maxUnavailable: "50%", selector: {} }) },
  ],
];

/** Values that differ from all generated ones. */
const [NEW_TEXT, NEW_NUMBER] = ["new", "42"];

/** The values after each single edit of a control: new text, another option, an added row or a changed cell. */
function editsOf({ control }: FormField, value: Value): readonly Value[] {
  if (control.type === "select") return control.options.filter((option) => option && option !== value);
  if (control.type !== "rows") return [NEW_NUMBER];
  const rows = rowsOf(value);
  const cells = control.columns.map(
    ({ options, format }) => options?.[1] ?? (isNumeric(format) ? NEW_NUMBER : NEW_TEXT),
  );
  const changed = rows.flatMap((row, at) => cells.map((cell, i) => rows.with(at, row.with(i, cell))));
  return rows.length === control.max ? changed : [...changed, [...rows, cells]];
}

/** Each scalar of an object, as `path=value`. */
function leavesOf(value: unknown, path = ""): readonly string[] {
  if (typeof value !== "object" || value === null) return [`${path}=${JSON.stringify(value)}`];
  return Object.entries(value).flatMap(([key, member]) => leavesOf(member, `${path}.${key}`));
}

/** The scalars of `before` that are changed or missing in `after`. */
function lostLeaves(before: unknown, after: unknown): readonly string[] {
  const kept = new Set(leavesOf(after));
  return leavesOf(before).filter((leaf) => !kept.has(leaf));
}

/** Applies the line's patch as the API server would; undefined for any other command. */
function patched(object: unknown, line: string): unknown {
  const words = quotedWords(line);
  if (words[1] !== "patch" || !isRecord(object)) return undefined;
  const patch = JSON.parse(words[words.indexOf("-p") + 1]!);
  return words.includes("--type=merge")
    ? applyMergePatch(object, patch)
    : applyStrategicMergePatch(object, patch, mergeSchemaOf("apps/v1", textAt(object, "kind"))!);
}

/** The only fields that change another one. A new image resets a port that the user has not entered. */
const COUPLED: Readonly<Record<string, string>> = {
  minAvailable: "budgetMaxUnavailable",
  budgetMaxUnavailable: "minAvailable",
  image: "port",
};

function expectOthersUnchanged(before: unknown, after: unknown, fields: readonly FormField[], id: string) {
  const others = fields.filter((other) => other.id !== id && other.id !== COUPLED[id]);
  expect(others.map(({ read }) => read(after))).toEqual(others.map(({ read }) => read(before)));
}

it.each(KINDS)(
  "changing one field of a %s leaves all others as they were",
  async (kind, apiVersion, body) => {
    const metadata = record({ name: oneOf("a") }, { labels, annotations: labels });
    const objects = record({ apiVersion: oneOf(apiVersion), kind: oneOf(kind), metadata, ...body });
    const check = (before: unknown, containerIndex: number) => {
      const fields = editFieldsOf(before, containerIndex);
      for (const field of fields) {
        const value = field.read(before);
        if (value === undefined) continue;
        expect(field.write(before, value), field.id).toEqual(before);
        for (const edited of editsOf(field, value)) {
          const after = applyValues(before, fields, { [field.id]: edited });
          expectOthersUnchanged(before, after, fields, field.id);
          // An edit replaces at most one scalar, and an added row none. `operator: Exists` allows no value.
          const lost = lostLeaves(before, after).filter((leaf) => !leaf.endsWith('operator="Exists"'));
          expect(lost.length, lost.join()).toBeLessThan(rowsOf(edited).length > rowsOf(value).length ? 1 : 2);
          expect(rowsOf(field.read(after)).length).toBe(rowsOf(edited).length);
          expect(patched(before, editLine(before, after)) ?? after).toEqual(after);
        }
      }
    };
    await fc.assert(fc.property(objects, fc.nat(1), check), { numRuns: 15, endOnFailure: true });
  },
);

it.each(Object.entries(CREATE_FORMS))("changing one field of a new %s keeps the others", async (_, form) => {
  const workloads = record({ kind: oneOf("Deployment"), ...workload({ replicas: oneOf(3) }) });
  const check = (target: unknown) => {
    const before = form.manifest(setAt(target, "metadata.name", "web"));
    const fields = form.fields(before);
    expect(fields).not.toHaveLength(0);
    for (const field of fields)
      for (const edited of editsOf(field, field.read(before)!))
        expectOthersUnchanged(before, applyValues(before, fields, { [field.id]: edited }), fields, field.id);
  };
  await fc.assert(fc.property(workloads, check), { numRuns: 3, endOnFailure: true });
});

it("keeps a toleration without cells when a row is added, and drops a new empty row", () => {
  const path = "spec.template.spec.tolerations";
  const before = setAt({ apiVersion: "apps/v1", kind: "DaemonSet" }, path, [{ operator: "Exists" }]);
  const tolerations = [
    ["", "", "", "", "0"],
    ["gpu", "", "", ""],
    ["", "", "", ""],
  ];
  expect(listIn(getAt(applyValues(before, editFieldsOf(before), { tolerations }), path))).toEqual([
    { operator: "Exists" },
    { key: "gpu", operator: "Exists" },
  ]);
});
