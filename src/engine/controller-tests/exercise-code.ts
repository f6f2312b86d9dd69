/** Starter code and solutions. Lines have at most 60 columns, to fit the editor. */
import type { ExerciseId } from "./exercises";

type Language = "en" | "de";
/** Builds source text; `t` selects the language of a comment. */
type Template = (t: (en: string, de: string) => string) => string;

const SITE_HEAD = `export const watch = { for: "Site", owns: ["Pod"] };

export async function reconcile({ name }, k8s) {
  const site = await k8s.get("Site", name);
  if (!site || site.metadata.deletionTimestamp) return;
  const pods = await k8s.list("Pod", { owner: site });`;

const SCHEDULER_HEAD = `export const watch = { for: "Pod", reads: ["Node"] };
const MASTER = "node-role.kubernetes.io/control-plane";

export async function reconcile({ name }, k8s) {
  const pod = await k8s.get("Pod", name);
  if (pod?.spec.schedulerName !== "mine") return;`;

const MIRROR_HEAD = `export const watch = {
  for: "ConfigMap",
  reads: ["Namespace", "ConfigMap"],
};
const FINALIZER = "kubarium.dev/mirror";
const labels = { mirror: "true" };

export async function reconcile({ name }, k8s) {
  const source = await k8s.get("ConfigMap", name);
  if (source?.metadata.labels?.mirror !== "true") return;
  const targets = (await k8s.list("Namespace", { labels }))
    .map((target) => target.metadata.name)
    .filter((n) => n !== source.metadata.namespace);`;

const STARTERS: Readonly<Record<ExerciseId, Template>> = {
  site: (t) => `${SITE_HEAD}
  console.log(pods.length, "${t("of", "von")}", site.spec.replicas);

  // 1. ${t("Too few pods? This creates one:", "Zu wenige Pods? So legst du einen an:")}
  // await k8s.create({
  //   kind: "Pod",
  //   metadata: {
  //     generateName: name + "-",
  //     ownerReferences: [k8s.ownerRef(site)],
  //   },
  //   spec: site.spec.pod,
  // });

  // 2. ${t("Too many? This deletes one:", "Zu viele? So löschst du einen:")}
  // await k8s.delete(pods[0]);
}
`,
  scheduler: (t) => `${SCHEDULER_HEAD}
  const nodes = await k8s.list("Node");
  console.log(name, pod.spec.nodeName ?? "${t("waits", "wartet")}");

  // 1. ${t("Return if the pod already has a node.", "Höre auf, wenn der Pod schon einen Node hat.")}

  // 2. ${t("Choose one of the nodes. Look at:", "Wähle einen der Nodes. Achte auf:")}
  //    MASTER in node.metadata.labels
  //    node.spec.unschedulable
  //    node.status.conditions, ${t("a list with", "eine Liste mit")}
  //      { type: "Ready", status: "True" }

  // 3. ${t("Bind the pod to it:", "Binde den Pod an ihn:")}
  // await k8s.bind(pod, node.metadata.name);
}
`,
  mirror: (t) => `${MIRROR_HEAD}
  console.log(name, "->", targets.join(", "));

  // 1. ${t("Create or update the copy in each target:", "Lege in jedem Ziel die Kopie an oder ändere sie:")}
  // await k8s.get("ConfigMap", name, { namespace });
  // await k8s.create({
  //   kind: "ConfigMap",
  //   metadata: { name, namespace },
  //   data: source.data,
  // });

  // 2. ${t("A finalizer blocks deletion until cleanup:", "Mit einem Finalizer wartet das Löschen auf dich:")}
  // const all = source.metadata.finalizers ?? [];
  // source.metadata.finalizers = [...all, FINALIZER];
  // await k8s.update(source);

  // 3. ${t("Is source.metadata.deletionTimestamp set?", "Ist source.metadata.deletionTimestamp gesetzt?")}
  //    ${t("Delete the copies, and remove your finalizer.", "Lösche die Kopien und entferne deinen Finalizer.")}
}
`,
};

const SOLUTIONS: Readonly<Record<ExerciseId, Template>> = {
  site: (t) => `${SITE_HEAD}

  // ${t("Fixed names: no pod can be created twice.", "Feste Namen: Kein Pod kann doppelt entstehen.")}
  const missing = new Set();
  for (let i = 0; i < site.spec.replicas; i++)
    missing.add(name + "-" + i);

  for (const pod of pods) {
    const wanted = missing.delete(pod.metadata.name);
    if (!wanted && !pod.metadata.deletionTimestamp)
      await k8s.delete(pod);
  }
  // ${t("If a write throws, reconcile runs again.", "Wirft ein Aufruf, läuft reconcile noch einmal.")}
  for (const podName of missing)
    await k8s.create({
      kind: "Pod",
      metadata: {
        name: podName,
        ownerReferences: [k8s.ownerRef(site)],
      },
      spec: site.spec.pod,
    });
}
`,
  scheduler: (t) => `${SCHEDULER_HEAD}
  if (pod.spec.nodeName) return;

  const nodes = (await k8s.list("Node")).filter(fits);
  // ${t("When a node changes, reconcile runs again.", "Ändert sich ein Node, läuft reconcile wieder.")}
  if (nodes.length === 0) return;
  const i = Math.floor(Math.random() * nodes.length);
  await k8s.bind(pod, nodes[i].metadata.name);
}

function fits(node) {
  if (MASTER in node.metadata.labels) return false;
  if (node.spec.unschedulable) return false;
  return node.status.conditions?.some(
    (c) => c.type === "Ready" && c.status === "True",
  );
}
`,
  mirror: (t) => `${MIRROR_HEAD}
  const { kind, metadata, data } = source;
  const all = metadata.finalizers ?? [];

  if (metadata.deletionTimestamp) {
    // ${t("The copies go first, the finalizer last.", "Erst die Kopien, zuletzt der Finalizer.")}
    for (const namespace of targets)
      await k8s
        .delete({ kind, metadata: { name, namespace } })
        .catch((error) => {
          if (error.reason !== "NotFound") throw error;
        });
    metadata.finalizers = all.filter((f) => f != FINALIZER);
    await k8s.update(source);
    return;
  }
  // ${t("The finalizer comes before the first copy.", "Der Finalizer kommt vor der ersten Kopie.")}
  if (!all.includes(FINALIZER)) {
    metadata.finalizers = [...all, FINALIZER];
    await k8s.update(source);
  }
  for (const namespace of targets) {
    const old = await k8s.get(kind, name, { namespace });
    const copy = { kind, metadata: { name, namespace } };
    if (!old) await k8s.create({ ...copy, data });
    else if (!same(old.data, data))
      await k8s.update({ ...old, data });
  }
}

function same(a, b) {
  return JSON.stringify(a) === JSON.stringify(b);
}
`,
};

const render = (template: Template, language: Language): string =>
  template((en, de) => ({ en, de })[language]);

export const starterCode = (id: ExerciseId, language: Language = "en"): string =>
  render(STARTERS[id], language);

export const solutionCode = (id: ExerciseId, language: Language = "en"): string =>
  render(SOLUTIONS[id], language);
