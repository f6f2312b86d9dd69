/** Runs the editor's help against a real session. In each text, `‸` marks the cursor. */
import { CompletionContext, nextSnippetField, snippet } from "@codemirror/autocomplete";
import { insertNewlineAndIndent } from "@codemirror/commands";
import { EditorState, type Transaction, type TransactionSpec } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import { beforeAll, describe, expect, it, vi } from "vitest";
import { stringify } from "yaml";
import { findImage } from "../../../../../kubernetes/node/runtime/known-images";
import { parseImageReference } from "../../../../../shared/kubernetes/image-reference";
import { fc } from "../../../../../testing/harness/property";
import { yamlSupport } from "../../components/editor-yaml";
import { DEFAULT_CONFIG } from "../../scene/cluster-store";
import { runLine } from "../../session/run-line";
import { startSession } from "../../session/stage";
import { run, send } from "../../session/session-transport";
import { typedLines } from "../typed-lines";
import { clusterObjects } from "./cluster-cache";
import { completeManifest } from "./completion";
import { descriptionAt } from "./description";
import { writtenObjects } from "./folder";
import { modeledImages } from "./images";
import { manifestHelp } from "./manifest-help";
import { outlineOf } from "./outline";
import { appendDocument } from "./place";
import { prefetch } from "./prefetch";
import { templatesFor } from "./templates";

vi.mock("../../session/worker-connection", () => import("../../../testing/same-thread"));
vi.mock("../../session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const FOLDER = `apiVersion: apps/v1
kind: Deployment
metadata: {name: cart}
spec:
  selector:
    matchLabels: &labels
      app: cart
  template:
    metadata:
      labels: *labels
    spec:
      containers:
      - name: main
        image: example/cart:3
        ports: [{containerPort: 7070, name: grpc}]
---
{"kind": "ConfigMap", "metadata": {"name": "texts"},
 "data": {"TITLE": "x"}}
---
kind: Service
metadata:
  name: till
spec:
  ports:
    - port: 81
---
kind: ConfigMap
metadata: {name: far, namespace: other}
`.replaceAll("\n", "\r\n");

const definition = (kind: string): string => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ${kind.toLowerCase()}s.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: ${kind}, plural: ${kind.toLowerCase()}s}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            status: {type: object}
            spec:
              type: object
              required: [size]
              properties:
                colour: {type: string, description: The dye.}
                size: {type: string, enum: [S, M]}
`;

const SERVICE = "apiVersion: v1\nkind: Service\nmetadata:\n  name: api\nspec:\n";
const POD = "apiVersion: v1\nkind: Pod\nspec:\n";
const CONTAINER = `${POD}  containers:\n  - name: a\n`;
const ENV = `${CONTAINER}    env:\n    - name: A\n      valueFrom:\n`;
const BACKEND = "kind: Ingress\nspec:\n  defaultBackend:\n    service:\n";

function stateOf(marked: string, folder = FOLDER): EditorState {
  const extensions = [
    yamlSupport(),
    typedLines,
    manifestHelp({ otherFiles: () => [{ name: "a.yaml", text: folder }] }),
  ];
  const anchor = Math.max(0, marked.indexOf("‸"));
  return EditorState.create({ doc: marked.replace("‸", ""), selection: { anchor }, extensions });
}

const resultOf = (state: EditorState, explicit = true) =>
  completeManifest(new CompletionContext(state, state.selection.main.head, explicit));

async function labelsAt(marked: string, folder?: string): Promise<string[]> {
  const state = stateOf(marked, folder);
  await prefetch(state);
  return resultOf(state)?.options.map(({ label }) => label) ?? [];
}

function editorOf(state: EditorState) {
  const editor = {
    state,
    dispatch(...specs: TransactionSpec[]) {
      const [first] = specs;
      editor.state =
        first && "startState" in first ? (first as Transaction).state : editor.state.update(...specs).state;
    },
    marked: () =>
      editor.state
        .update({ changes: { from: editor.state.selection.main.head, insert: "‸" } })
        .newDoc.toString(),
  };
  return editor;
}

function accepted(marked: string) {
  const editor = editorOf(stateOf(marked));
  const { from, to = from, options } = resultOf(editor.state)!;
  const { apply = options[0]!.label } = options[0]!;
  // Options use only a view's state and `dispatch`.
  if (typeof apply === "function") apply(editor as unknown as EditorView, options[0]!, from, to);
  else editor.dispatch({ changes: { from, to, insert: apply }, selection: { anchor: from + apply.length } });
  return editor;
}

async function succeed(line: string): Promise<void> {
  const { code, output } = await runLine("test", line);
  expect(code, `${line}\n${output}`).toBe(0);
  expect(output).not.toContain("Warning");
}

beforeAll(async () => {
  await startSession({ ...DEFAULT_CONFIG, masters: 1 });
  await send({ t: "pause" });
  await succeed("kubectl create secret generic login --from-literal=PIN=hunter2");
  await succeed(`kubectl apply -f - <<'EOF'\n${definition("Shirt")}EOF`);
  await prefetch(stateOf(""));
});

describe("templates", () => {
  it.each(["", FOLDER])("are accepted by the API server", async (folder) => {
    const texts = templatesFor(writtenObjects(stateOf("", folder), 0)).map((template) => {
      const editor = editorOf(stateOf(""));
      snippet(template.snippet)(editor, null, 0, 0);
      return editor.state.doc.toString();
    });
    expect(texts).toHaveLength(18);
    await succeed(`kubectl create --dry-run=server -f - <<'EOF'\n${texts.join("---\n")}EOF`);
  });

  it("have the name typed once, and then move on", () => {
    const editor = accepted("dep‸");
    editor.dispatch(editor.state.replaceSelection("shop"));
    expect(editor.state.doc.toString().match(/shop/g)).toHaveLength(4);
    nextSnippetField(editor);
    expect(editor.marked()).toContain("replicas: 1‸");
  });

  it("take the selector, port and backend from the folder", () => {
    expect(accepted("svc‸").marked()).toMatch(/name: cart‸.*app: cart\n.*targetPort: 7070/s);
    expect(accepted("ing‸").marked()).toMatch(/name: till\n.*number: 81/s);
    const own = accepted("dep‸").state.doc.toString();
    expect(accepted(`${own}---\nser‸`).marked()).toMatch(/kind: Service.*app: api\n.*targetPort: 8080/s);
  });

  it("are offered below an object, and add the separator", async () => {
    const own = accepted("dep‸").state.doc.toString();
    expect(await labelsAt(`${own}‸`)).toContain("Service");
    for (const below of ["", "\n---\nkind: Pod"])
      expect(accepted(`${own}serv‸${below}`).marked()).toBe(accepted(`${own}---\nserv‸${below}`).marked());
  });

  it("neither split an object, nor come before the field that is being typed", async () => {
    for (const marked of ["kind: Pod\nserv‸\nspec: {}", `${POD}  serv‸`, `${POD}serv‸: 1`, "a: 1\nserv‸"])
      expect(await labelsAt(marked), marked).not.toContain("Service");
    expect(await labelsAt("kind: RoleBinding\nrole‸")).toEqual(["roleRef", "Role", "RoleBinding"]);
    expect((await labelsAt("kind: ServiceAccount\nserv‸"))[0]).toBe("Service");
  });

  it.each([
    ["", "‸"],
    ["# note", "# note\n‸"],
    ["kind: Pod", "kind: Pod\n---\n‸"],
    ["kind: Pod\n---\n", "kind: Pod\n---\n‸"],
  ])("get one empty document at the end of %j", (text, expected) => {
    const editor = editorOf(stateOf(text));
    editor.dispatch(appendDocument(editor.state));
    expect(editor.marked()).toBe(expected);
  });

  it("name an IngressClass only if there is exactly one", () => {
    const ingressAfter = (...names: string[]): string =>
      accepted(
        `${names.map((name) => `kind: IngressClass\nmetadata: {name: ${name}}\n---\n`).join("")}ing‸`,
      ).marked();
    expect(ingressAfter("traefik")).toContain("ingressClassName: traefik");
    expect(ingressAfter() + ingressAfter("traefik", "nginx")).not.toContain("ingressClassName");
  });

  it("bind the written Role to the written ServiceAccount", () => {
    const above =
      "kind: ServiceAccount\nmetadata: {name: bot}\n---\nkind: Role\nmetadata: {name: clean}\n---\n";
    expect(accepted(`${above}roleb‸`).marked()).toMatch(
      /name: bot\n +namespace: default\nroleRef:.*name: clean/s,
    );
  });
});

it("counts a completion's lines as being typed, until the cursor leaves or text is pasted", () => {
  const editor = accepted(`${CONTAINER}    volumeM‸`);
  editor.dispatch(editor.state.replaceSelection("na"), { userEvent: "input.type" });
  const { state } = editor;
  expect(state.field(typedLines)).toEqual({ first: 6, last: 7 });
  for (const change of [
    { selection: { anchor: 0 } },
    { ...state.replaceSelection("x"), userEvent: "input.paste" },
  ])
    expect(state.update(change).state.field(typedLines)).toBeUndefined();
});

describe("completion", () => {
  it.each([
    ["‸", ["Deployment", "Service"]],
    ["kind: Pod\n---\n# next\npvc‸", ["PersistentVolumeClaim"]],
    ["apiV‸", ["apiVersion"]],
    ["kind: Dep‸", ["Deployment"]],
    ["kind: Shi‸", ["Shirt"]],
    ["kind: CronJob\napiVersion: ‸", ["batch/v1"]],
    ["kind: Deployment\n‸", ["apiVersion", "metadata", "spec"]],
    ["kind: Deployment\nspec:\n  ‸", ["selector", "template", "replicas"]],
    [`${SERVICE}  ports:\n    - port: 80\n      tar‸`, ["targetPort"]],
    [`${SERVICE}  ports:\n  - ‸\n    name: a`, ["port", "targetPort"]],
    [`${SERVICE}  ports:\n  - port: [80\n  ty‸\n bad: : "`, ["type"]],
    [`${SERVICE}  type: ‸`, ["ClusterIP", "ExternalName"]],
    ["spec:\n  hostNetwork: ‸\nkind: Pod", ["true", "false"]],
    ["kind: Job\nspec:\n  template:\n    spec:\n      restartPolicy: ‸", ["Never", "OnFailure"]],
    ["kind: List\nitems:\n- kind: Pod\n- kind: Service\n  spec:\n    sel‸", ["selector"]],
    ["kind: PersistentVolumeClaim\nspec:\n  accessModes:\n    - ReadO‸", ["ReadOnlyMany"]],
    ["kind: NetworkPolicy\nspec:\n  policyTypes: [Ingress, E‸]", ["Egress"]],
    ["apiVersion: example.com/v1\nkind: Shirt\nspec:\n  ‸", ["size", "colour"]],
    [`${definition("Sock")}---\nkind: Sock\nspec:\n  size: ‸`, ["S", "M"]],
    [`${ENV}        configMapKeyRef:\n          name: ‸`, ["texts", "kube-root-ca.crt"]],
    [`${ENV}        configMapKeyRef:\n          key: ‸\n          name: texts`, ["TITLE"]],
    [`${ENV}        secretKeyRef:\n          name: login\n          key: ‸`, ["PIN"]],
    [`${CONTAINER}    volumeMounts:\n    - name: ‸\n  volumes:\n  - name: cache`, ["cache"]],
    [`${CONTAINER}    image: ‸`, ["example/cart:3", "kubarium/web:1.0"]],
    [`${CONTAINER}    image: ngi‸`, ["nginx:1.28"]],
    [`${CONTAINER}    resources:\n      limits:\n        cpu: 1\n        ‸`, ["memory"]],
    [`${POD}  serviceAccountName: ‸`, ["default"]],
    [`${POD}  nodeSelector:\n    kubernetes.io/os: ‸`, ["linux"]],
    ["kind: Pod\nmetadata:\n  namespace: kube-s‸", ["kube-system"]],
    [`${SERVICE}  selector:\n    ‸`, ["app"]],
    [`${SERVICE}  selector:\n    app: ‸`, ["cart", "web"]],
    [`${SERVICE}  selector: {app: cart}\n  ports:\n  - targetPort: ‸`, ["7070", "grpc"]],
    [`${BACKEND}      name: ‸`, ["till"]],
    [`${BACKEND}      name: till\n      port:\n        number: ‸`, ["81"]],
  ])("in %j starts with %j", async (marked, first) => {
    expect((await labelsAt(marked)).slice(0, first.length)).toEqual(first);
  });

  it.each([
    ["kind: Pod\n‸", "status"],
    ["kind: Shirt\n‸", "status"],
    ["kind: Pod\nmetadata:\n  ‸", "uid"],
    ["kind: Namespace\nmetadata:\n  ‸", "namespace"],
    [`${SERVICE}  ‸\n  type: NodePort`, "type"],
    [`${ENV}        configMapKeyRef:\n          name: ‸`, "far"],
  ])("in %j omits %s", async (marked, label) => {
    const labels = await labelsAt(marked);
    expect(labels).not.toEqual([]);
    expect(labels).not.toContain(label);
  });

  it.each([
    "# dep‸",
    `${SERVICE}  # ty‸`,
    `${SERVICE}  type: # N‸`,
    `${SERVICE}  type:‸`,
    `${CONTAINER}    args:\n    - |\n      ima‸`,
    "kind: ConfigMap\ndata:\n  a: >-\n    text\n\n    ‸",
    "kind: ConfigMap\ndata:\n  a: |\n    kind: Dep‸",
    "apiVersion: serving.knative.dev/v1\nkind: Service\nspec:\n  ‸",
    `${SERVICE}  type: NodePort‸`,
  ])("offers nothing in %j", async (marked) => {
    expect(await labelsAt(marked)).toEqual([]);
  });

  it.each([
    [`${SERVICE}  ty‸`, "  type: ‸"],
    [`${SERVICE}  sel‸`, "  selector:\n    ‸"],
    [`${SERVICE}  por‸`, "  ports:\n    - ‸"],
    [`${SERVICE}  ports:\n    tar‸`, "    - targetPort: ‸"],
    [`${POD}  containers:\n  - env‸`, "  - env:\n      - ‸"],
    [`${SERVICE}  sel‸ct: {}`, "  selector‸: {}"],
    ["kind: Dep‸", "apiVersion: apps/v1\nkind: Deployment‸"],
    ["apiVersion: v1 # old\nkind: CronJ‸", "apiVersion: batch/v1 # old\nkind: CronJob‸"],
  ])("turns %j into %j", (marked, end) => {
    expect(accepted(marked).marked().slice(-end.length)).toBe(end);
  });

  it.each([
    [`${SERVICE}  ty‸`, true],
    [`${SERVICE}  type: No‸`, true],
    ["kind: Dep‸", true],
    ["kind: Service‸", false],
    ["kind: Certificate‸", false],
    [`${SERVICE}  ‸`, false],
    [`${SERVICE}  type: ‸`, false],
    [`${SERVICE}  selector:\n    app: car‸`, false],
    [`${SERVICE}  ports:\n  - targetPort: 80‸`, false],
    [`${CONTAINER}    image: nginx‸`, false],
  ])("after typing %j, Enter accepts: %s", (marked, isPreselected) => {
    expect(resultOf(stateOf(marked), false)?.options[0]).toMatchObject({ isPreselected });
  });

  it("offers only images that the registries have", () => {
    for (const { value } of modeledImages()) {
      const image = findImage(parseImageReference(String(value))!);
      expect(image?.programs ?? image?.tools, String(value)).toBeDefined();
    }
  });

  it("has no value of a Secret", () => {
    expect(JSON.stringify(clusterObjects())).toContain("PIN");
    expect(JSON.stringify(clusterObjects())).not.toMatch(/hunter2|aHVudGVyMg/);
  });
});

it("describes a field as kubectl explain does", async () => {
  const describeAt = (marked: string) => descriptionAt(stateOf(marked), marked.indexOf("‸"));
  const { title, text } = describeAt(`${SERVICE}  ports:\n  - targetPort: 8‸0`)!;
  const { output } = await runLine("test", "kubectl explain service.spec.ports.targetPort");
  expect(title).toBe("targetPort: number or name");
  expect(text).toContain("port to access on the pods");
  expect(output.replaceAll(/\s+/g, " ")).toContain(text);
  expect(describeAt(`${SERVICE}  selector:\n    a‸pp: web`)?.title).toBe("selector: keys and values");
  expect(describeAt(`${SERVICE}  no‸pe: 1`)).toBeUndefined();
});

it.each([
  ["spec:‸", 2],
  ["spec: # note‸", 2],
  ["a:\n  b: 1‸", 2],
  ["a:\n  - name: x‸", 4],
  ["a:\n- env:‸", 4],
  ["a:\n  - x‸", 2],
  ["a:\n  -‸", 4],
  ["a:\n  b: |‸", 4],
  ["a: |\n  if x:‸", 2],
  ["a:\n  b: 1\n  ‸", 2],
  ["a:\n  ‸b: 1", 2],
  ["a: [\n b: : c\nd:‸", 2],
])("indents the line after %j by %i", (marked, column) => {
  const editor = editorOf(stateOf(marked));
  insertNewlineAndIndent(editor);
  expect(editor.marked().split("\n").at(-1)?.indexOf("‸")).toBe(column);
});

it("reads the same data as a YAML parser", async () => {
  const leaf = fc.oneof(fc.nat(), fc.boolean(), fc.constantFrom("a", "a b", "a:b", "x#y", "a: b", "80"));
  const key = fc.constantFrom("a", "b.c/d", "e f", "1");
  const nested = (inner: fc.Arbitrary<unknown>) =>
    fc.oneof(inner, fc.array(inner, { maxLength: 3 }), fc.dictionary(key, inner, { maxKeys: 3 }));
  const style = fc.record({ indentSeq: fc.boolean(), collectionStyle: fc.constantFrom("any", "flow") });
  await fc.assert(
    fc.property(nested(nested(nested(leaf))), style, (value, options) => {
      expect(outlineOf(stringify({ value }, options)).root.data).toEqual({ value });
    }),
  );
});

it("works at every position of a half-typed file", async () => {
  const list = "kind: List\nitems:\n- kind: Shirt\n  spec: &a\n    size: *a\n";
  const whole = [FOLDER.replaceAll("\r", ""), ENV, list].join("---\n");
  const junk = fc.constantFrom(
    "",
    "- ",
    ":",
    "\n",
    "\t",
    '"',
    "{",
    "[",
    "|",
    "#",
    "\n---\n",
    "__proto__: ",
    "${",
    "😀",
  );
  const edit = fc.tuple(fc.nat(whole.length), fc.nat(30), junk);
  await fc.assert(
    fc.property(fc.array(edit, { maxLength: 8 }), (edits) => {
      const text = edits.reduce(
        (all, [at, cut, added]) => all.slice(0, at) + added + all.slice(at + cut),
        whole,
      );
      const start = stateOf(text, text);
      for (let anchor = 0; anchor <= start.doc.length; anchor++) {
        const { state } = start.update({ selection: { anchor } });
        const { from = anchor, to = anchor } = resultOf(state) ?? {};
        const line = state.doc.lineAt(anchor);
        expect(line.from <= from && from <= anchor && anchor <= to && to <= line.to).toBe(true);
        descriptionAt(state, anchor);
        insertNewlineAndIndent({ state, dispatch: () => undefined });
      }
    }),
    { numRuns: 15 },
  );
});

it("reads from the worker without a change, also while the API server is down", async () => {
  await run({ type: "power-off", host: "master-1" });
  const before = await send({ t: "history" });
  expect((await send({ t: "built-in-schemas" })).kinds).not.toEqual([]);
  expect(await send({ t: "object-summaries", at: undefined })).toContainEqual(
    expect.objectContaining({ name: "login" }),
  );
  const shirt = { apiVersion: "example.com/v1", kind: "Shirt", definition: "spec: [" };
  expect(await send({ t: "custom-schema", ...shirt })).toMatchObject({ kind: "Shirt" });
  expect(await send({ t: "history" })).toEqual(before);
});
