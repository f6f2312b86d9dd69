import { gzipSync, strToU8, zipSync } from "fflate";
import { describe, expect, it } from "vitest";
import { bytesOfText } from "../../../shared/encoding/bytes-text";
import { writeTar } from "../../../shared/encoding/tar";
import { readYaml } from "../../../kubernetes/api/text/yaml";
import { toYaml as yaml } from "../../../tools/kubectl/print/yaml";
import { classifyInput } from "../classify-input";
import { syntheticClusterDump } from "../synthetic-dump";
import { isUseful } from "./file-filter";
import { readPlainYaml, UnsupportedYaml } from "./plain-yaml";
import { formatReadProblem } from "./problem";
import { unpackFile } from "./unpack";
import { readDump, type Dump, type DumpFile } from "./read-dump";

const CLUSTER = syntheticClusterDump({ masters: 1, workers: 2, pods: 8 });
const file = (path: string, content: string | Uint8Array): DumpFile => ({
  path,
  bytes: () => (typeof content === "string" ? strToU8(content) : content),
});
const list = (items: unknown): string => JSON.stringify({ apiVersion: "v1", kind: "List", items }, null, 4);
const names = ({ objects }: Dump): string[] =>
  objects.map(({ def, namespace, name }) => `${def.kind}/${namespace ?? ""}/${name}`).sort();
const ALL = names(await readDump([file("cluster.json", list(CLUSTER))]));

const ofKind = (kind: string): typeof CLUSTER => CLUSTER.filter((one) => one["kind"] === kind);
const utf16 = (text: string): Uint8Array => Buffer.from(`\uFEFF${text}`, "utf16le");

describe("a dump", () => {
  const kinds = [...new Set(CLUSTER.map(({ kind }) => String(kind)))];
  const streamed = kinds.map((kind) => {
    const items = ofKind(kind).map(({ kind: _kind, apiVersion: _version, ...item }) => item);
    return JSON.stringify({ kind: `${kind}List`, apiVersion: "v1", items }, null, 4);
  });
  const LOG =
    '==== START logs for container a of pod b/c ====\n{"kind":"Pod","metadata":{"name":"x"}}\n{ oops\n';
  const inFolders = kinds.map((kind) => [`${kind.toLowerCase()}s.json`, list(ofKind(kind))] as const);

  it.each<[string, DumpFile[]]>([
    ["one list in JSON", [file("x", list(CLUSTER))]],
    ["one list in YAML", [file("x.yaml", yaml({ apiVersion: "v1", items: CLUSTER, kind: "List" }))]],
    ["documents in YAML", [file("x.yaml", CLUSTER.map(yaml).join("---\n"))]],
    [
      "lists in YAML, one behind the other",
      [
        file(
          "x.yaml",
          kinds.map((kind) => yaml({ apiVersion: "v1", items: ofKind(kind), kind: "List" })).join(""),
        ),
      ],
    ],
    [
      "one list per file, without kinds",
      inFolders.map(([name, text]) => file(name, text.replace(/^.*"kind": "List".*$/m, ""))),
    ],
    [
      "`cluster-info dump`, with logs",
      [file("dump.txt", streamed.join(`\n${LOG}==== END logs for c ====\n`))],
    ],
    ["from PowerShell", [file("cluster.json", utf16(list(CLUSTER).replaceAll("\n", "\r\n")))]],
    ["in a Markdown code fence", [file("c.json", `\`\`\`json\n${list(CLUSTER)}\n\`\`\`\n`)]],
    [
      "with warnings before it",
      [file("c.json", `Warning: v1 ComponentStatus is deprecated in v1.19+\n${list(CLUSTER)}`)],
    ],
    [
      "an export with a list for each kind",
      [
        file(
          "export.json",
          JSON.stringify(Object.fromEntries(kinds.map((kind) => [`${kind.toLowerCase()}s`, ofKind(kind)]))),
        ),
      ],
    ],
    ["as a gzip file", [file("cluster.json.gz", gzipSync(strToU8(list(CLUSTER))))]],
    [
      "as a zip archive",
      [file("c.zip", zipSync(Object.fromEntries(inFolders.map(([name, text]) => [name, strToU8(text)]))))],
    ],
    [
      "as a tar.gz archive",
      [
        file(
          "bundle.tgz",
          gzipSync(
            bytesOfText(
              writeTar(
                inFolders.map(([name, text]) => ({
                  name: `b/${name}`,
                  text,
                  kind: "file",
                  mode: 0o644,
                  uid: 0,
                  gid: 0,
                  time: 0,
                })),
              ),
            ),
          ),
        ),
      ],
    ],
  ])("is read: %s", async (_form, files) => {
    const dump = await readDump(files);
    expect(dump.problems.map(formatReadProblem)).toEqual([]);
    expect(names(dump)).toEqual(ALL);
    expect(classifyInput(dump.objects)).toBe("cluster");
  });

  it("from before 1.10 has its Go field names converted", async () => {
    const pod = {
      name: "web-1",
      namespace: "default",
      labels: { App: "web" },
      Spec: {
        NodeName: "n",
        Containers: [{ Name: "web", Image: "nginx", VolumeMounts: [{ MountPath: "/x" }] }],
      },
      Status: { PodIP: "10.0.0.1", HostIP: "10.0.0.2" },
    };
    const { objects } = await readDump([
      file("d", JSON.stringify({ selfLink: "/api/v1/pods", Items: [pod] })),
    ]);
    expect(objects[0]?.object).toEqual({
      metadata: { name: "web-1", namespace: "default", labels: { App: "web" } },
      spec: {
        nodeName: "n",
        containers: [{ name: "web", image: "nginx", volumeMounts: [{ mountPath: "/x" }] }],
      },
      status: { podIP: "10.0.0.1", hostIP: "10.0.0.2" },
    });
  });

  it("keeps only the newest version of each object", async () => {
    const pod = (version: string): unknown => ({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "a", resourceVersion: version },
    });
    const { objects } = await readDump([file("a.json", list([pod("9"), pod("100"), pod("20")]))]);
    expect(objects.map(({ object }) => object["metadata"])).toEqual([{ name: "a", resourceVersion: "100" }]);
  });

  it("drops objects that are missing from a newer list", async () => {
    const at = (resourceVersion: string, ...pods: string[]): string =>
      JSON.stringify({
        kind: "PodList",
        metadata: { resourceVersion },
        items: pods.map((name) => ({ metadata: { name, resourceVersion: "5" } })),
      });
    const dump = await readDump([file("new.json", at("90", "b", "c")), file("old.json", at("80", "a", "b"))]);
    expect(names(dump)).toEqual(["Pod/default/b", "Pod/default/c"]);
  });

  it("counts and skips third-party kinds", async () => {
    const longhorn = { apiVersion: "longhorn.io/v1beta1", kind: "Node", metadata: { name: "n" } };
    const { objects, leftOut } = await readDump([file("a.json", list([longhorn, longhorn]))]);
    expect([objects.length, leftOut.get("Node")]).toEqual([0, 2]);
  });

  it("accepts unquoted redaction markers", async () => {
    const hidden =
      "kind: Pod\nmetadata:\n  name: a\nstatus:\n  podIP: ***HIDDEN***\n  hostIP: ***HIDDEN***:80\n";
    const { objects, problems } = await readDump([
      file("a.yaml", hidden),
      file("b.json", '{"kind":"Pod","metadata":{"name":"b"},"status":{"podIP": ***HIDDEN*** }}'),
    ]);
    expect(problems).toEqual([]);
    expect(objects.map(({ object }) => object["status"])).toEqual([
      { podIP: "***HIDDEN***", hostIP: "***HIDDEN***:80" },
      { podIP: "***HIDDEN***" },
    ]);
  });
});

it("opens only files whose names suggest objects", async () => {
  const paths = [
    [
      "cluster.json",
      "ns/default/core/pods.yaml",
      "dump/~/nodes.json",
      "resources/pods/namespaces/x/web.json",
      "all.yml",
    ],
    [
      "a/logs/x.json",
      "kube-system/web/logs.txt",
      "secrets/a.json",
      "ns/x/core/secrets.yaml",
      "events.json",
      "a.html",
    ],
  ] as const;
  expect(paths.map((some) => some.filter(isUseful))).toEqual([paths[0], []]);
  const opened: string[] = [];
  const seen: string[] = [];
  const lazy = paths.flat().map((path) => ({
    path,
    bytes: (): Uint8Array => {
      opened.push(path);
      return new Uint8Array();
    },
  }));
  await readDump(lazy, (done, of, path) => void seen.push(`${done}/${of} ${path}`));
  expect(opened).toEqual(paths[0]);
  expect(seen.at(-1)).toBe("5/5 all.yml");
});

describe("unreadable input is reported", () => {
  const whole = list(CLUSTER);
  it.each<[string, string | Uint8Array, RegExp]>([
    ["a.json", whole.slice(0, 5000), /^a\.json, line \d+: invalid JSON: unexpected end/],
    ["a.json", '{\n "a": 1,\n "b": oops\n}', /^a\.json, line 3: invalid JSON: invalid character 'o'/],
    ["a.yaml", "a: 1\nb:\n  c: 1\n d: 2\n", /^a\.yaml, line 3: invalid YAML: did not find/],
    ["a.yaml", "kind: List\nitems:\n- a: 1\n- b: [1,\n- c: 2\n", /^a\.yaml, line \d: invalid YAML: /],
    [
      "m.tar.xz",
      Uint8Array.of(0xfd, 0x37, 0x7a, 0x58, 0x5a, 0),
      /^m\.tar\.xz: xz is not supported: unpack it first/,
    ],
    ["a.json.gz", gzipSync(strToU8(whole)).subarray(0, 900), /^a\.json\.gz: this archive is truncated/m],
    ["a.zip", zipSync({ "a.json": strToU8(whole) }).subarray(0, 900), /^a\.zip: this archive is truncated/],
  ])("with a message that names the problem: %s (case %#)", async (path, content, sentence) => {
    const { problems } = await readDump([file(path, content)]);
    expect(problems.map(formatReadProblem).join("\n")).toMatch(sentence);
  });

  it("and the other files are still read", async () => {
    const dump = await readDump([file("a.json", "{"), file("b.json", whole)]);
    expect([dump.problems.length, names(dump)]).toEqual([1, ALL]);
  });

  it("and the intact items of a truncated or partly broken list are kept", async () => {
    const pods = ["a", "b", "c"].map((name) => ({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name, labels: { of: ["x"] } },
    }));
    const json = list(pods);
    const text = yaml({ apiVersion: "v1", items: pods, kind: "List" });
    const cut = text.indexOf("name: c") + 3;
    for (const [path, content, left] of [
      ["a.json", json.slice(0, json.indexOf('"c"') + 2), "ab"],
      ["a.yaml", `${text.slice(0, cut)}: "`, "ab"],
      ["a.yaml", text.replace("name: b", "name: b: c"), "ac"],
      ["a.yaml", `kind: Pod\nmetadata: {name: [\n---\n${text}`, "abc"],
    ] as const) {
      const dump = await readDump([file(path, content)]);
      expect([
        dump.problems.length,
        names(dump)
          .map((name) => name.slice(-1))
          .join(""),
      ]).toEqual([1, left]);
    }
  });

  it("including a file that cannot be opened", async () => {
    const locked = {
      path: "locked.json",
      bytes: (): Promise<Uint8Array> => Promise.reject(new Error("permission denied")),
    };
    const dump = await readDump([locked, file("b.json", whole)]);
    expect(dump.problems.map(formatReadProblem)).toEqual([
      "locked.json: this file cannot be read: permission denied",
    ]);
    expect(names(dump)).toEqual(ALL);
  });
});

it("classifies input as manifests, a cluster, or in doubt with only Nodes or only pods", async () => {
  const verdict = async (...kinds: string[]): Promise<string> =>
    classifyInput((await readDump([file("a.json", list(kinds.flatMap(ofKind)))])).objects);
  expect(await verdict("Deployment")).toBe("manifests");
  expect(await verdict("Node")).toBe("in doubt");
  expect(await verdict("Pod")).toBe("in doubt");
  expect(await verdict("Node", "Pod")).toBe("cluster");
});

describe("the fast YAML parser", () => {
  const quick = (text: string): unknown =>
    readPlainYaml(text.replace(/\n$/, "").split("\n"), new Set(), () => {
      throw new UnsupportedYaml();
    });

  it.each([
    "a: 1\nb: yes\nc: 'yes'\nd: 1.50\ne: ~\nf:\ng: 0x1F\n",
    "a:\n- b: 1\n  c: 2\n- - d\n  - e: 1\n    f: 2\n-\n  g: h\n",
    "a:\n  - b\n  -   c: 1\n      d: 2\n",
    "a: {}\nb: []\n'c d': x\n\"e\\tf\": y\nhttp://x/y: z\n",
    "a: |\n  one\n    two\n\n  three\nb: |-\n  x\n\nc: |+\n  x\n\nd: |2\n    indented\n  less\n",
    "- |\n  a\n- b\n",
    "a: some words\n  that go on\n\n  after a gap\nb: 'it''s\n  one\n\n  text'\n",
    'a: "x \\\n  \\ y\\u00e4\\x41 \\"z\\"\n  end"\nb: "one\n  two"\n',
    "# said before\na: 1\n# and between\nb: 2\n",
    'f:metadata:\n  f:labels:\n    .: {}\n    k:{"a":"b"}: {}\n',
    "a: -1\nb: --flag=x\nc: a#b\nd: 12:30\ne: 2025-01-01T00:00:00Z\nf: 1_000\n",
  ])("agrees with the full parser on %j", (text) => {
    expect({ ok: true, value: quick(text), duplicates: [] }).toEqual(readYaml(text));
  });

  it.each([
    "a: &x 1\n",
    "a: *x\n",
    "a: [1, 2]\n",
    "a: {b: 1}\n",
    "a: >\n  x\n",
    "a: 1 # one\n",
    "? a\n: b\n",
    "a: !!str 1\n",
    "a: b: c\n",
  ])("leaves %j to the full parser", (text) => {
    expect(() => quick(text)).toThrow(UnsupportedYaml);
  });

  it("falls back for a single unsupported list item", async () => {
    const items = ["- kind: Pod\n  metadata: {name: a}\n", "- kind: Pod\n  metadata:\n    name: b\n"];
    const dump = await readDump([file("a.yaml", `items:\n${items.join("")}kind: List\n`)]);
    expect(names(dump)).toEqual(["Pod/default/a", "Pod/default/b"]);
  });
});

describe("an archive", () => {
  const parts = { "nodes.json": strToU8(list(ofKind("Node"))), "pods.json": strToU8(list(ofKind("Pod"))) };
  const PODS = ALL.filter((name) => name.startsWith("Pod/"));

  it("shares one size budget with its nested archives", () => {
    const blank = new Uint8Array(40_000).fill(32);
    for (const inner of [gzipSync(blank), zipSync({ "pods.json": blank })]) {
      const open = (entries: Record<string, Uint8Array>): number =>
        unpackFile({ path: "a.zip", bytes: zipSync(entries) }, isUseful, 100_000).files.length;
      expect(open({ a: inner, b: inner })).toBe(2);
      expect(() => open({ a: inner, b: inner, c: inner })).toThrow("when it is unpacked");
    }
  });

  it.each([0, 6] as const)("loses only the entry that is damaged (level %i)", async (level) => {
    const dump = await readDump([file("a.zip", zipSync(parts, { level }).fill(255, 60, 70))]);
    expect(dump.problems.map(formatReadProblem)).toEqual(["nodes.json: this file is damaged in a.zip"]);
    expect(names(dump)).toEqual(PODS);
  });

  it("loses only a truncated nested archive", async () => {
    const bytes = zipSync({ "b.zip": zipSync(parts).subarray(0, 99), "pods.json": parts["pods.json"] });
    const dump = await readDump([file("a.zip", bytes)]);
    expect(dump.problems.map(formatReadProblem)).toEqual(["b.zip: this archive is truncated"]);
    expect(names(dump)).toEqual(PODS);
  });

  it("is reported once if encrypted", async () => {
    const bytes = Buffer.from(zipSync(parts));
    const ENTRY = "PK\u0001\u0002";
    for (const at of [bytes.indexOf(ENTRY), bytes.lastIndexOf(ENTRY)]) bytes[at + 8] = 1;
    const { problems } = await readDump([file("a.zip", bytes)]);
    expect(problems.map(formatReadProblem)).toEqual([
      "a.zip: this archive is encrypted: unpack it first, then open the folder",
    ]);
  });
});

it.each([
  ["JSON", `{"items":${"[".repeat(50_000)}${"]".repeat(50_000)}}`],
  ["brackets in YAML", `items: ${"[".repeat(50_000)}`],
  ["plain YAML", Array.from({ length: 201 }, (_, i) => `${" ".repeat(i)}a:\n`).join("")],
])("rejects excessive nesting: %s", async (_form, text) => {
  const { problems } = await readDump([file("a", text)]);
  expect(problems.map(formatReadProblem)).toEqual([expect.stringContaining("exceeded max depth")]);
});
