/** Runs the forms' kubectl commands against a cluster, and compares the results with their previews. */
import { beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { createLine } from "../panels/inspector/forms/create-command";
import { CREATE_FORMS } from "../panels/inspector/forms/create-forms";
import { applyDraft, enterValue, useDrafts } from "../panels/inspector/forms/drafts";
import { editLine, yamlEditLine } from "../panels/inspector/forms/edit-command";
import { editFieldsOf } from "../panels/inspector/forms/edit-fields";
import { objectToEdit } from "../panels/inspector/forms/edit-form";
import { applyValues, rowsOf, type Values } from "../panels/inspector/forms/fields";
import { errorsByField } from "../panels/inspector/forms/field-errors";
import { resourceArg } from "../panels/inspector/forms/kubectl-line";
import { getAt, setAt, textAt } from "../panels/inspector/forms/object-path";
import { editablePart, parseDraft } from "../panels/inspector/forms/yaml-draft";
import { withScheme } from "../views/tour/request/with-scheme";
import { inspectorTabsOf } from "../panels/inspector/inspector-tabs";
import { DEFAULT_CONFIG, useCluster } from "../core/scene/cluster-store";
import type { CreatableKind } from "../core/navigation/layers";
import { runLine } from "../core/session/run-line";
import { startSession } from "../core/session/stage";
import { run, send, traceRequest } from "../core/session/session-transport";
import { toYaml } from "../core/components/to-yaml";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

async function start() {
  await startSession({ ...DEFAULT_CONFIG, masters: 1 });
  await send({ t: "pause" });
}

async function succeed(line: string) {
  const { code, output } = await runLine("test", line);
  expect(code, `${line}\n${output}`).toBe(0);
  return output;
}

const get = async (target: string) => JSON.parse(await succeed(`kubectl get ${target} -o json`));
/** The object as the **Edit** tab receives it. */
const stored = async (id: string) => (await send({ t: "inspect", target: { kind: "object", id } }))!.object;

async function creation(kind: CreatableKind, values: Values = {}) {
  const form = CREATE_FORMS[kind];
  const workload = form.workloadKinds && (await get("deployment/web"));
  const fields = form.fields(form.manifest(workload));
  const manifest = applyValues(form.manifest(workload), fields, values);
  return { manifest, fields, line: createLine(manifest, workload) };
}

/** Applies an edit, and checks that the form then reads the values that were entered. */
async function edit(id: string, values: Values) {
  const before = await stored(id);
  const fields = editFieldsOf(before);
  const preview = applyValues(before, fields, values);
  const line = editLine(before, preview);
  await succeed(line);
  const after = await stored(id);
  // The API server may reorder rows.
  const read = (object: unknown) =>
    fields.map(({ control, read }) =>
      control.type === "rows"
        ? rowsOf(read(object))
            .map((row) => row.slice(0, control.columns.length).join())
            .toSorted()
        : read(object),
    );
  expect(read(after)).toEqual(read(preview));
  return line;
}

const HOSTILE = `it's "$(touch /tmp/x)" \`id\` <b>\\n</b> --help`;
const WEB = "deployments/default/web";

describe("creating", () => {
  beforeAll(start);

  it.each(Object.keys(CREATE_FORMS) as CreatableKind[])(
    "a %s with its defaults stores the previewed manifest",
    async (kind) => {
      const { manifest, line } = await creation(kind, kind === "Service" ? { name: "shop" } : {});
      expect(line.includes("EOF")).toBe(["StatefulSet", "DaemonSet", "NetworkPolicy"].includes(kind));
      await succeed(line);
      expect(await get(resourceArg(manifest))).toMatchObject(manifest as object);
    },
  );

  it("the default workloads results in ready pods and a completed Job", async () => {
    await send({ t: "run-until", time: useCluster.getState().clock.time + 40e6 });
    const ready = [
      (await get("deployment/api")).status.readyReplicas,
      (await get("statefulset/db")).status.readyReplicas,
    ];
    expect([
      ...ready,
      (await get("daemonset/agent")).status.numberReady,
      (await get("job/report")).status.succeeded,
    ]).toEqual([2, 2, 3, 1]);
  });

  it.each<[CreatableKind, Values]>([
    ["ConfigMap", { name: "a", data: [["k", HOSTILE]] }],
    [
      "ConfigMap",
      {
        name: "b",
        data: [
          ["k", `${HOSTILE}\nEOF\nyes`],
          ["n", "no"],
          ["o", "0755"],
        ],
      },
    ],
    ["Secret", { name: "c", secretData: [["k", `ü€${HOSTILE}`]] }],
    ["Pod", { name: "d", command: `sh -c 'echo "$(id)" --help'` }],
    ["Pod", { name: "j", command: "echo it's ok" }],
    ["Job", { name: "e", image: "busybox", command: "sleep 5" }],
    ["Deployment", { name: "f", image: "a,b", port: "" }],
    ["Deployment", { name: "g", image: "nginx:1.28" }],
    ["Service", { name: "h", selector: [["app", "other"]], type: "NodePort" }],
    ["PodDisruptionBudget", { name: "i", budgetMaxUnavailable: "50%" }],
  ])("a %s keeps the text of %j", async (kind, values) => {
    const { manifest, line } = await creation(kind, values);
    await succeed(line);
    expect(await get(resourceArg(manifest))).toMatchObject(manifest as object);
  });

  it.each<[Values, string, RegExp]>([
    [{ name: "Shop" }, "name", /lowercase RFC 1123/],
    [{ name: "--help" }, "name", /Invalid value: "--help"/],
    [{ name: "" }, "name", /Required value/],
    [{ name: "web" }, "name", /already exists/],
    [{ name: "x", replicas: "-1" }, "replicas", /greater than or equal to 0/],
    [{ name: "x", port: "70000" }, "port", /between 1 and 65535/],
    [{ name: "x", image: "" }, "image", /Required value/],
    [{ name: "x", namespace: "nowhere" }, "namespace", /not found/],
  ])("with %j shows the error at the field, and keeps the input", async (values, id, message) => {
    const { manifest, fields, line } = await creation("Deployment", values);
    enterValue("new", manifest, "name", values.name!);
    expect(await applyDraft("new", line)).toBeUndefined();
    const draft = useDrafts.getState()["new"]!;
    expect(errorsByField(draft, fields).get(id), draft.result?.text).toMatch(message);
    expect(errorsByField(draft, fields).get("") ?? "").not.toContain("Invalid value");
    expect(draft.values.name).toBe(values.name);
  });

  it.each<[CreatableKind, Values, string]>([
    ["ConfigMap", { namespace: "app-data" }, "namespace"],
    ["ConfigMap", { name: "k", data: [["a b", "c"]] }, "data"],
    ["StatefulSet", { name: "A b" }, "name"],
    ["Job", { name: "Report" }, "name"],
  ])("a %s with %j shows an error only at the field %s", async (kind, values, id) => {
    const { fields, line } = await creation(kind, values);
    await applyDraft(kind, line);
    const draft = useDrafts.getState()[kind]!;
    expect([...errorsByField(draft, fields).keys()], draft.result?.text).toEqual([id]);
  });

  it("a budget discards the input of the field that the last input excludes", async () => {
    const { manifest, fields } = await creation("PodDisruptionBudget");
    for (const { id, excludes } of fields.toReversed()) enterValue("budget", manifest, id, "1", excludes);
    expect(useDrafts.getState()["budget"]!.values).toEqual({ name: "1", minAvailable: "1" });
  });

  it("a request accepts :// in its query, and names the limits of port and length", async () => {
    const trace = (address: string) => traceRequest({ from: "worker-1", url: withScheme(address) });
    expect((await trace("web/?next=http://web/")).url).toBe("http://web/?next=http://web/");
    await expect(trace("web:99999")).rejects.toThrow("port must be from 1 to 65535");
    await expect(trace(`web/${"a".repeat(9000)}`)).rejects.toThrow("at most 2048 characters");
  });

  it("is not offered for the users, who have no form, YAML or CPU", async () => {
    const users = { kind: "host", id: "users" } as const;
    expect(inspectorTabsOf(useCluster.getState(), users)).toEqual(["summary", "why"]);
    expect(inspectorTabsOf(useCluster.getState(), { kind: "host", id: "worker-1" })).toContain("edit");
    const { summary } = (await send({ t: "inspect", target: { kind: "host", host: "users" } }))!;
    expect(summary.map(([key]) => key)).toEqual(["address"]);
  });
});

describe("editing", () => {
  beforeEach(start);

  it("uses the dedicated command for a single change", async () => {
    expect([
      await edit(WEB, { replicas: "4" }),
      await edit(WEB, { image: "kubarium/web:2.0" }),
      await edit(WEB, { cpuRequest: "500m", memoryLimit: "1Gi" }),
      await edit("nodes/worker-1", { taints: [["gpu", "yes", "NoSchedule"]] }),
      await edit("nodes/worker-1", { taints: [["gpu", "no", "NoSchedule", "0"]] }),
      await edit("nodes/worker-1", { taints: [["gpu", "", "PreferNoSchedule", "0"]] }),
      await edit("nodes/worker-1", { taints: [] }),
    ]).toEqual([
      "kubectl scale deployment/web --replicas=4",
      "kubectl set image deployment/web web=kubarium/web:2.0",
      "kubectl set resources deployment/web --containers=web --requests=cpu=500m --limits=memory=1Gi",
      "kubectl taint node worker-1 gpu=yes:NoSchedule",
      "kubectl taint node worker-1 gpu=no:NoSchedule --overwrite",
      "kubectl taint node worker-1 gpu:PreferNoSchedule gpu:NoSchedule-",
      "kubectl taint node worker-1 gpu:PreferNoSchedule-",
    ]);
  });

  it("sets and clears every other field of a workload", async () => {
    await edit(WEB, {
      cpuLimit: "1",
      readinessProbe: [["/ready", "9999", "5", "0"]],
      livenessProbe: [["/", "8080", "10"]],
      nodeSelector: [["disk", "ssd"]],
      tolerations: [
        ["gpu", "", "", ""],
        ["a", "b", "NoExecute", "30"],
      ],
      spread: "DoNotSchedule",
      env: [
        ["A", HOSTILE],
        ["B", "1"],
      ],
      maxSurge: "0",
      maxUnavailable: "50%",
    });
    await edit(WEB, { env: [["B", "", "1"]], spread: "ScheduleAnyway" });
    await edit(WEB, {
      cpuLimit: "",
      livenessProbe: [],
      nodeSelector: [],
      tolerations: [],
      spread: "",
      env: [],
    });
    expect(Object.keys((await get("deployment/web")).spec.template.spec)).not.toContain(
      "topologySpreadConstraints",
    );
  });

  it("applies edits to kinds other than Deployment", async () => {
    for (const kind of [
      "Pod",
      "Ingress",
      "NetworkPolicy",
      "HorizontalPodAutoscaler",
      "PodDisruptionBudget",
      "ConfigMap",
      "Secret",
    ] as const)
      await succeed((await creation(kind)).line);
    expect(await edit("pods/default/hello", { labels: [["app", "web"]] })).toBe(
      "kubectl label pod/hello app=web run- --overwrite",
    );
    await edit("services/default/web", {
      type: "ClusterIP",
      selector: [["app", "wev"]],
      ports: [
        ["80", "http", "a", "0"],
        ["81", "81", "b"],
      ],
    });
    await edit("ingresses/default/shop", {
      rules: [
        ["a.example", "/a", "web", "80", "0"],
        ["", "/", "api", "81"],
      ],
    });
    await edit("networkpolicies/default/allow-web", {
      podSelector: [],
      allowedPods: [["app", "a"]],
      allowedPorts: [],
    });
    expect(await edit("networkpolicies/default/allow-web", { allowedPods: [] })).toContain(`"ingress":[{}]`);
    await edit("horizontalpodautoscalers/default/web", { maxReplicas: "5", cpuTarget: "80" });
    await edit("poddisruptionbudgets/default/web", { budgetMaxUnavailable: "0" });
    await edit("configmaps/default/settings", { data: [["a.conf", `${HOSTILE}\n`]] });
    await edit("secrets/default/credentials", { secretData: [["PASSWORD", "ü"]] });
  });

  it("changes only the touched fields of the chosen container, despite changes in the meantime", async () => {
    await succeed(
      `kubectl patch deploy web -p '{"spec":{"template":{"spec":{"containers":[{"name":"b","image":"b"}]}}}}'`,
    );
    const before = await stored(WEB);
    await succeed(
      "kubectl scale deploy/web --replicas=1; kubectl set image deploy/web b=nginx; kubectl set env deploy/web A=1",
    );
    await succeed(
      editLine(
        before,
        applyValues(before, editFieldsOf(before, 1), { image: "kubarium/web:2.0", cpuRequest: "1" }),
      ),
    );
    const { spec } = await get("deployment/web");
    expect(spec).toMatchObject({
      replicas: 1,
      template: {
        spec: {
          containers: [
            { image: "nginx" },
            { image: "kubarium/web:2.0", env: [{ name: "A" }], resources: { requests: { cpu: "1" } } },
          ],
        },
      },
    });
  });

  it.each<[Values, string, RegExp]>([
    [{ cpuLimit: "-1" }, "cpuLimit", /greater than or equal to 0/],
    [{ memoryRequest: "1Gi" }, "memoryRequest", /less than or equal to memory limit/],
    [{ nodeSelector: [["a b", "c"]] }, "nodeSelector", /Invalid value: "a b"/],
  ])("with %j shows the error at the field", async (values, id, message) => {
    const before = await stored(WEB);
    const fields = editFieldsOf(before);
    await applyDraft(id, editLine(before, applyValues(before, fields, values)));
    const { result } = useDrafts.getState()[id]!;
    expect(errorsByField({ values, result }, fields).get(id), result?.text).toMatch(message);
  });

  it("appends a new environment variable after the existing ones, which it may reference", async () => {
    await edit(WEB, { env: [["Z", "1"]] });
    await edit(WEB, {
      env: [
        ["Z", "1", "0"],
        ["B", "$(Z)"],
      ],
    });
    expect(getAt(await stored(WEB), "spec.template.spec.containers[0].env")).toMatchObject([
      { name: "Z" },
      { name: "B" },
    ]);
  });

  it("follows the stored object, and reports a conflict instead of undoing another change", async () => {
    const base = await stored(WEB);
    await succeed("kubectl set env deployment/web A=1; kubectl rollout status deployment/web");
    await send({ t: "run-until", time: useCluster.getState().clock.time + 40e6 });
    const live = await stored(WEB);
    expect(objectToEdit({ base, values: { replicas: "3", nodeSelector: [["a", "b"]] } }, live)).toBe(live);
    expect(objectToEdit({ base, values: { env: [["B", "2"]] } }, live)).toBe(base);
    const change = (path: string, value: unknown) =>
      runLine("test", yamlEditLine(base, setAt(base, path, value), live));
    expect((await change("spec.template.spec.containers[0].image", "nginx")).output).toMatch(
      /Conflict.*has been modified/,
    );
    const typo = yamlEditLine(base, setAt(setAt(base, "spec.replicas", undefined), "spec.replica", 4), live);
    expect((await runLine("test", typo)).output).toContain(
      'strict decoding error: unknown field "spec.replica"',
    );
    expect(getAt(await stored(WEB), "spec")).toEqual(getAt(live, "spec"));
    expect(yamlEditLine(base, setAt(base, "spec.replicas", 1), live)).not.toMatch(/resourceVersion|uid/);
    expect((await change("spec.replicas", 1)).code).toBe(0);
    expect(getAt(await stored(WEB), "spec")).toEqual(getAt(setAt(live, "spec.replicas", 1), "spec"));
  });

  it("reports an immutable field, a deleted object and an API server that is down", async () => {
    const base = editablePart(await stored(WEB));
    const parsed = parseDraft(
      toYaml(
        setAt(setAt(base, "spec.selector.matchLabels.tier", "a"), "spec.template.metadata.labels.tier", "a"),
      ),
      base,
    );
    const line = yamlEditLine(base, getAt(parsed, "object"));
    const failure = async () =>
      (await applyDraft("yaml", line)) ?? textAt(useDrafts.getState()["yaml"], "result.text");
    expect(await failure()).toMatch(/spec\.selector: .*field is immutable/);
    await succeed("kubectl delete deployment web");
    expect(await failure()).toMatch(/"web" not found/);
    await run({ type: "power-off", host: "master-1" });
    expect(await failure()).toMatch(
      /^The API server cannot be reached\.\n.*(?:Unable to connect|was refused).*$/,
    );
  });
});
