/** A run that differs if engines disagree on a controller's clock, random numbers, or work and stack limits. */
import { assert } from "../../shared/assert";
import { controllerManifests } from "../../shared/kubernetes/controller-manifests";
import { Cluster } from "../../cluster/cluster";
import { DEFAULT_CONFIG } from "../../cluster/config";
import { controllerActivityOf } from "../../cluster/custom-controller/activity";
import { SECOND } from "../../machine/kernel/time";
import { RecordedRun } from "./recorded-run";

/** The hash covers the times of events, so each value decides a delay or a number of requests. */
const SOURCE = `export const watch = { for: "ConfigMap" };
let depth = 0;
const recurse = () => { depth++; recurse(); };
export async function reconcile({ name }, k8s) {
  const object = await k8s.get("ConfigMap", name);
  if (name === "values") {
    try { recurse(); } catch {}
    const text = [new Date(), Date.now(), Math.sin(Math.random()), depth].join();
    return { requeueAfter: 1 + [...text].reduce((sum, char) => (sum * 31 + char.charCodeAt(0)) % 997, 0) / 1000 };
  }
  if (!object || !["stack", "work"].includes(name)) return;
  await k8s.delete(object);
  if (name === "stack") recurse();
  for (;;) {
    for (let i = 0; i < 50000; i++);
    await k8s.create({ kind: "Secret", metadata: { generateName: "lap-" } });
  }
}`;

export function controllerRun(): RecordedRun {
  const cluster = new Cluster({ ...DEFAULT_CONFIG, masters: 1, workers: 1, workload: "none", traffic: 0 });
  cluster.boot();
  const { kernel } = cluster;
  const run = new RecordedRun("controller", cluster.config);
  const text = JSON.stringify({ apiVersion: "v1", kind: "List", items: controllerManifests(SOURCE) });
  cluster.apply({ type: "write-file", path: "/root/controller.json", text });
  run.look(cluster);
  const triggers = ["values", "stack", "work"].map((name) => `kubectl create configmap ${name}`);
  for (const [i, line] of ["kubectl apply -f controller.json", ...triggers].entries()) {
    cluster.apply({ type: "shell", id: `line-${i}`, session: "1", line, width: 80 });
    kernel.runUntil(kernel.now + 20 * SECOND);
    run.look(cluster);
  }
  const problems = controllerActivityOf(kernel)
    .instances.flatMap(({ problem }) => problem?.type ?? [])
    .join();
  assert(problems === "stack-limit,work-limit", () => `the controller hit these limits: ${problems}`);
  return run;
}
