import { at, recordsIn, textIn } from "../../shared/data/record";
import { isDeleting } from "../../sim/api/objects/meta";
import type { ApiObject } from "../../sim/api/types";
import { EXERCISES, SAMPLE_SITE, sampleSite } from "../exercises";
import type { Driver } from "./driver";
import { creation, deletion, leftOver, missingSample, pendingDeletion } from "./plan";
import type { ChangeFactory, Plan, Violation } from "./plan";
import { describeObject, objectId, runsController, type StoredChange } from "./store-log";

const SECOND_SITE = sampleSite("blog", 1, { containers: [{ name: "web", image: "kubarium/web:2" }] });

const replicasOf = (site: ApiObject | undefined): number => Number(at(site, "spec.replicas") ?? 0);

/** The pods that have this owner and are not being deleted. */
export const activePods = (objects: readonly ApiObject[], owner: string | undefined): ApiObject[] =>
  objects.filter(
    (pod) =>
      pod.kind === "Pod" &&
      !isDeleting(pod) &&
      pod.metadata.ownerReferences?.some(({ uid }) => uid === owner),
  );

const podsOf = ({ store }: Driver, site: ApiObject): ApiObject[] =>
  activePods(store.list("Pod"), store.get(site)?.metadata.uid);

const allPods = ({ store }: Driver): ApiObject[] =>
  store.list("Pod").filter((pod) => pod.metadata.namespace === "default" && !runsController(pod));

const scale =
  (to: number): ChangeFactory =>
  (driver) => {
    const from = replicasOf(driver.declared.get(objectId(SAMPLE_SITE)));
    return {
      description: { key: "scale", values: { object: describeObject(SAMPLE_SITE), from, to } },
      *apply() {
        yield* driver.patch(SAMPLE_SITE, { spec: { replicas: to } });
      },
    };
  };

// The goal holds before each change, so the Site has pods.
const deleteOldestPod: ChangeFactory = (driver) => deletion(podsOf(driver, SAMPLE_SITE)[0]!)(driver);

const imagesOf = (podSpec: unknown): string[] =>
  recordsIn(at(podSpec, "containers")).map((container) => textIn(container, "image"));

function goal(driver: Driver): Violation | undefined {
  if (driver.declared.size === 0) return leftOver(allPods(driver));
  for (const site of driver.declared.values()) {
    const [have, wanted] = [podsOf(driver, site).length, replicasOf(site)];
    if (have !== wanted) return { key: "pod-count", values: { object: describeObject(site), have, wanted } };
    const [image = ""] = imagesOf(at(site, "spec.pod"));
    const wrong = podsOf(driver, site).find((pod) => !imagesOf(at(pod, "spec")).includes(image));
    if (wrong) return { key: "pod-image", values: { object: describeObject(wrong), image } };
  }
  return undefined;
}

function invariant(driver: Driver, { object }: StoredChange): Violation | undefined {
  if (object.kind !== "Pod") return undefined;
  for (const site of driver.store.list("Site")) {
    const wanted = Math.max(...driver.store.changesOf(site).map((change) => replicasOf(change.object)));
    const have = podsOf(driver, site).length;
    if (have > wanted)
      return { key: "too-many-pods", values: { object: describeObject(site), have, wanted } };
  }
  return undefined;
}

export const SITE_PLAN: Plan = {
  setUp: (driver) => driver.apply(EXERCISES.site.setup),
  samples: [SAMPLE_SITE],
  reconciled: [SAMPLE_SITE],
  changes: [deleteOldestPod, scale(2)],
  edgeCases: [creation([SECOND_SITE]), deletion(SECOND_SITE), scale(0), scale(4)],
  refusable: [scale(4), scale(2)],
  childKinds: ["Pod"],
  cleanup: "owner",
  goal: (driver) => missingSample(driver) ?? pendingDeletion(driver) ?? goal(driver),
  invariant,
  count(driver) {
    const site = [...driver.declared.values()].at(-1);
    return { have: (site ? podsOf(driver, site) : allPods(driver)).length, wanted: replicasOf(site) };
  },
};
