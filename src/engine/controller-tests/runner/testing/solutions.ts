/** Right and wrong solutions of the exercises, for the runner's tests. */
import { assert } from "../../../../shared/assert";
import { solutionCode } from "../../exercise-code";
import type { ExerciseId } from "../../exercises";
import type { TestId } from "../../results";

function edit(source: string, from: string | RegExp, to: string): string {
  const edited = source.replace(from, to);
  assert(edited !== source, () => `no match for ${String(from)}`);
  return edited;
}

/** The body starts in line 6. Pods are created in line 5. */
const site = (body: string): string => `export const watch = { for: "Site", owns: ["Pod"] }; const memo = {};
export async function reconcile({ name }, k8s) { const site = await k8s.get("Site", name); if (!site) return;
  const pods = (await k8s.list("Pod", { owner: site })).filter((p) => !p.metadata.deletionTimestamp);
  const n = site.spec.replicas, ownerReferences = [k8s.ownerRef(site)];
  const create = (meta) => k8s.create({ kind: "Pod", metadata: { ownerReferences, ...meta }, spec: site.spec.pod });
  ${body}
}`;

/** Creates every pod on each reconcile, without checking whether it exists. */
const BLIND = `const names = Array.from({ length: n }, (_, i) => name + "-" + (i + 1));
  await Promise.all(names.map((name) => create({ name }).catch((e) => { if (e.code !== 409) throw e; })));
  for (const pod of pods) if (!names.includes(pod.metadata.name)) await k8s.delete(pod);`;

export const COUNTING_SITE: string = site(`if (pods.length < n) await create({ generateName: name + "-" });
  if (pods.length > n) await k8s.delete(pods[0]);`);

const FINALIZING_SITE = site(`if (site.metadata.deletionTimestamp) {
    if (pods.length > 0) await k8s.delete(pods[0]);
    else await k8s.patch(site, { metadata: { finalizers: [] } });
    return;
  }
  await k8s.patch(site, { metadata: { finalizers: ["example.com/pods"] } });
  for (let i = 0; i < n; i++) if (!(await k8s.get("Pod", name + i))) return create({ name: name + i });
  if (pods.length > n) await k8s.delete(pods.at(-1));`);

const POLLING_SITE = site(
  `${BLIND} await k8s.patchStatus(site, { have: pods.length }); return { requeueAfter: 5 };`,
);

const REMEMBERING_SITE = site(`memo[name] ??= 0;
  for (; memo[name] < n; memo[name]++) await create({ generateName: name + "-" });`);

const MARKING_SITE = site(`const done = site.metadata.generation + "/" + pods.length;
  if (site.status?.done === done) return;
  await k8s.patchStatus(site, { done }); ${BLIND}`);

const stamping = (time: string, then = ""): string =>
  site(`${BLIND} await k8s.patchStatus(site, { at: ${time} }); ${then}`);

const SCHEDULER = solutionCode("scheduler");
const MIRROR = solutionCode("mirror");
const FIRST_FIT = edit(SCHEDULER, "nodes[i]", "nodes[0]");

const mirror = (onDelete: string, otherwise: string): string => `export const watch = { for: "ConfigMap",
  reads: ["Namespace", "ConfigMap"] };
export async function reconcile({ name }, k8s) { const source = await k8s.get("ConfigMap", name);
  const labels = { from: name }, copies = await k8s.list("ConfigMap", { namespace: "*", labels });
  const finalize = (...own) => k8s.patch(source, { metadata: { finalizers: [...others(source), ...own] } });
  const clean = async () => { for (const copy of copies) await k8s.delete(copy); };
  const copy = async () => { for (const n of await k8s.list("Namespace", { labels: { mirror: "true" } })) {
    const namespace = n.metadata.name, old = copies.find((c) => c.metadata.namespace === namespace);
    if (old) await k8s.update({ ...old, data: source.data }); else if (namespace !== source.metadata.namespace)
      await k8s.create({ kind: "ConfigMap", metadata: { name, namespace, labels }, data: source.data });
  } };
  if (!source) return clean();
  if (source.metadata.labels?.mirror !== "true") return;
  if (source.metadata.deletionTimestamp) { ${onDelete} } else { ${otherwise} }
}
const others = ({ metadata }) => (metadata.finalizers ?? []).filter((f) => f !== "example.com/copies");`;
const CLEAN_UP = "await clean(); await finalize();";
const COPY = `await finalize("example.com/copies"); await copy();`;

export const RIGHT_SOLUTIONS: readonly (readonly [
  ExerciseId,
  title: string,
  readonly TestId[],
  source: string,
])[] = [
  [
    "site",
    "creates blindly, writes status and polls",
    ["quiet", "slow-watch", "refused", "two-copies"],
    POLLING_SITE,
  ],
  [
    "site",
    "has a finalizer and makes one pod at a time",
    ["slow-watch", "down", "recreated"],
    FINALIZING_SITE,
  ],
  ["scheduler", "takes the first node", ["no-faults", "two-copies"], FIRST_FIT],
  ["mirror", "labels and updates copies", ["quiet", "slow-watch", "two-copies"], mirror(CLEAN_UP, COPY)],
];

export const WRONG_SOLUTIONS: readonly (readonly [
  ExerciseId,
  title: string,
  TestId,
  RegExp,
  source: string,
])[] = [
  [
    "site",
    "sets no owner",
    "no-faults",
    /Line 5 .* without an owner/,
    edit(site(BLIND), "ownerReferences, ", ""),
  ],
  [
    "site",
    "never scales down",
    "no-faults",
    /3 to 2.*changed nothing/,
    edit(site(BLIND), "k8s.delete(pod)", "0"),
  ],
  ["site", "never replaces a pod", "no-faults", /deleted Pod.*owned 2/, REMEMBERING_SITE],
  [
    "site",
    "creates pods endlessly",
    "no-faults",
    /had 3 already/,
    site(`for (;;) await create({ generateName: "a" });`),
  ],
  [
    "site",
    "deletes its own pod",
    "no-faults",
    /Line 16 deleted Pod my-controller/,
    edit(solutionCode("site"), ", { owner: site }", ""),
  ],
  [
    "site",
    "ignores spec.pod",
    "no-faults",
    /blog-1 should .* spec.pod.*Line 5 created/,
    edit(site(BLIND), "site.spec.pod", `{ containers: [{ name: "web", image: "kubarium/web:1" }] }`),
  ],
  [
    "site",
    "takes only the containers of spec.pod",
    "no-faults",
    /blog-1 .* lacks some fields/,
    edit(site(BLIND), "site.spec.pod", "{ containers: site.spec.pod.containers }"),
  ],
  [
    "site",
    "looks only in default",
    "no-faults",
    /created Pod team-a\/shop-0, although the Site had 3/,
    edit(solutionCode("site"), `"Site", name)`, `"Site", name, { namespace: "default" })`),
  ],
  ["site", "has a syntax error", "crash", /line 6: SyntaxError/, site("const = 1;")],
  [
    "site",
    "loops endlessly",
    "crash",
    /line 6: .*endless loop/,
    site("while (pods.length < n) Math.abs(n);"),
  ],
  ["site", "throws", "no-faults", /Line 6 threw.*ReferenceError/, site("missing();")],
  ["site", "stamps milliseconds", "quiet", /stopped.*patchStatus in line 8/, stamping("Date.now()")],
  [
    "site",
    "stamps seconds",
    "quiet",
    /should be idle.*patchStatus in line 8/,
    stamping("Date()", "return { requeueAfter: 1 };"),
  ],
  ["site", "generates names", "slow-watch", /line 3 still listed 0 of 3 pods, so line 5/, COUNTING_SITE],
  ["site", "generates names", "two-copies", /One replica created .* its line 5/, COUNTING_SITE],
  ["site", "marks work as done first", "crash", /line 8 wrote the status.*changed nothing/, MARKING_SITE],
  ["site", "counts in a variable", "down", /empty variables, line 5/, REMEMBERING_SITE],
  [
    "site",
    "swallows errors",
    "refused",
    /line 5 failed .*500.*did not throw/,
    edit(site(BLIND), "throw e", "return"),
  ],
  [
    "site",
    "keeps its owner by name",
    "recreated",
    /uid no longer exists/,
    edit(site(BLIND), "= [k8s", "= memo[name] ??= [k8s"),
  ],
  ["scheduler", "uses a master", "no-faults", /is a master. Line 13/, edit(FIRST_FIT, /if \(MASTER.*/, "")],
  ["scheduler", "ignores cordons", "no-faults", /is cordoned/, edit(SCHEDULER, /if \(node.spec.*/, "")],
  [
    "scheduler",
    "ignores readiness",
    "no-faults",
    /is not Ready/,
    edit(edit(SCHEDULER, "nodes[i]", "nodes.at(-1)"), `c.status === "True"`, "true"),
  ],
  [
    "scheduler",
    "skips only Unknown nodes",
    "no-faults",
    /Ready is False.*is not Ready/,
    edit(SCHEDULER, `=== "True"`, `!== "Unknown"`),
  ],
  [
    "scheduler",
    "skips only False nodes",
    "no-faults",
    /Ready is Unknown.*is not Ready/,
    edit(SCHEDULER, `=== "True"`, `!== "False"`),
  ],
  [
    "scheduler",
    "knows only two workers",
    "no-faults",
    /added worker-3.*had no node/,
    edit(SCHEDULER, "MASTER in node.metadata.labels", "!/^worker-[12]$/.test(node.metadata.name)"),
  ],
  [
    "scheduler",
    "looks only in default",
    "no-faults",
    /team-a\/app-1 should run/,
    edit(SCHEDULER, `"Pod", name)`, `"Pod", name, { namespace: "default" })`),
  ],
  [
    "scheduler",
    "binds all pods",
    "no-faults",
    /a different schedulerName/,
    edit(SCHEDULER, /pod\?.*"mine"/, "!pod"),
  ],
  [
    "scheduler",
    "swallows errors",
    "refused",
    /bind in line 13 failed/,
    edit(SCHEDULER, ".name);", ".name).catch(() => {});"),
  ],
  [
    "scheduler",
    "remembers names",
    "recreated",
    /old name/,
    edit(SCHEDULER, "await k8s.bind", "fits[name] ??= k8s.bind"),
  ],
  [
    "scheduler",
    "binds bound pods",
    "quiet",
    /kept failing. Line 13 threw.*already assigned/,
    edit(SCHEDULER, "if (pod.spec.nodeName) return;", ""),
  ],
  [
    "mirror",
    "merges data",
    "no-faults",
    /the key color.*k8s.patch in line 9 .* merge/,
    edit(mirror(CLEAN_UP, COPY), "update({ ...old,", "patch(old, {"),
  ],
  [
    "mirror",
    "deletes other ConfigMaps",
    "no-faults",
    /team-b\/notes should be kept/,
    edit(
      solutionCode("mirror"),
      "    metadata.finalizers = all.filter",
      `for (const namespace of targets)
      for (const other of await k8s.list(kind, { namespace })) await k8s.delete(other).catch(() => {}); $&`,
    ),
  ],
  [
    "mirror",
    "gives copies the label",
    "no-faults",
    /edit of the copy .* spread/,
    edit(MIRROR, "namespace } };", "namespace, labels } };"),
  ],
  [
    "mirror",
    "does not repair copies",
    "no-faults",
    /ran for the copy team-a\/settings, but not for its source/,
    edit(MIRROR, `, "ConfigMap"]`, "]"),
  ],
  [
    "mirror",
    "replaces other finalizers",
    "no-faults",
    /lost the finalizer example.com\/backup/,
    edit(MIRROR, "[...all, FINALIZER]", "[FINALIZER]"),
  ],
  ["mirror", "has no finalizer", "down", /had no finalizer/, mirror("", "await copy();")],
  [
    "mirror",
    "adds the finalizer last",
    "crash",
    /had no finalizer/,
    mirror(CLEAN_UP, `await copy(); ${COPY}`),
  ],
  [
    "mirror",
    "removes the finalizer first",
    "crash",
    /Line 5 removed the finalizer/,
    mirror("await finalize(); await clean();", COPY),
  ],
  ["mirror", "keeps its finalizer", "no-faults", /waits for the finalizer/, mirror("await clean();", COPY)],
  [
    "mirror",
    "uses owner references",
    "no-faults",
    /owner in another namespace/,
    edit(solutionCode("mirror"), "namespace } };", "namespace, ownerReferences: [k8s.ownerRef(source)] } };"),
  ],
];
