import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { SceneBuilder } from "../scene-builder";

it.each(["Deployment", "StatefulSet", "DaemonSet"])("marks a %s's pods only during a rollout", (kind) => {
  const world = new ClusterHarness({ masters: 1, workers: 3, workload: "none" });
  const builder = new SceneBuilder(world.cluster);
  const path = `/apis/apps/v1/namespaces/default/${kind.toLowerCase()}s`;
  const labels = { app: "a" };
  const template = (image: string): object => ({
    metadata: { labels },
    spec: { containers: [{ name: "c", image }] },
  });
  const marks = (): string[] => {
    const pods = Object.values(builder.snapshot().pods).filter(({ namespace }) => namespace === "default");
    return [
      ...new Set(pods.map(({ containers, revision = "none" }) => `${containers[0]?.image} ${revision}`)),
    ].toSorted((a, b) => a.length - b.length);
  };
  const setImage = (image: string): void => {
    const headers = { "content-type": "application/merge-patch+json" };
    const body = { spec: { template: template(image) } };
    expect(world.request({ method: "PATCH", path: `${path}/a`, headers, body }).status).toBe(200);
  };
  /** Returns every combination of marks that appears within the span. */
  const observe = (seconds: number): string[] => {
    const seen = new Set<string>();
    for (let step = 0; step < seconds * 4; step++) {
      world.run(SECOND / 4);
      for (const mark of marks()) seen.add(mark);
    }
    return [...seen];
  };
  const spec = {
    ...(kind !== "DaemonSet" && { replicas: 3 }),
    selector: { matchLabels: labels },
    template: template("nginx:1.27"),
  };
  world.request({
    method: "POST",
    path,
    body: { apiVersion: "apps/v1", kind, metadata: { name: "a" }, spec },
  });
  expect(observe(30)).toEqual(["nginx:1.27 none"]);

  setImage("no-such-image");
  world.run(40 * SECOND);
  expect(marks()).toEqual(["nginx:1.27 old", "no-such-image new"]);

  // After a rollback, the pods that were never replaced are up to date again.
  setImage("nginx:1.27");
  expect(observe(40)).not.toContain("nginx:1.27 old");
  // A StatefulSet does not replace a pod that never became ready.
  expect(marks()).toEqual(
    kind === "StatefulSet" ? ["nginx:1.27 new", "no-such-image old"] : ["nginx:1.27 none"],
  );
});
