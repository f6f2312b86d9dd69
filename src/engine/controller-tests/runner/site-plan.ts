import { includes } from "../../../shared/data/includes";
import { at, recordsIn, textIn } from "../../../shared/data/record";
import { isDeleting } from "../../../kubernetes/api/objects/meta";
import type { ApiObject } from "../../../kubernetes/api/types";
import { SECOND } from "../../../machine/kernel/time";
import { EXERCISES, SAMPLE_SITE, sampleSite } from "../exercises";
import type { Driver } from "./driver";
import {
  creation,
  creationInNewNamespace,
  deletion,
  inNamespace,
  leftOver,
  missingSample,
  pendingDeletion,
} from "./plan";
import type { ChangeFactory, Plan, Violation } from "./plan";
import { describeObject, objectId, runsController, type StoredChange } from "./store-log";

const SECOND_SITE = sampleSite("blog", 1, {
  containers: [{ name: "web", image: "kubarium/web:2", env: [{ name: "TITLE", value: "Blog" }] }],
  terminationGracePeriodSeconds: 10,
});
/** A Site with the same name as the first, in another namespace. */
const OTHER_NAMESPACE_SITE = inNamespace("team-a", SAMPLE_SITE);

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
  store.list("Pod").filter((pod) => pod.metadata.namespace !== "kube-system" && !runsController(pod));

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

/** The Site stays, with a deletion timestamp, until its pods are gone. */
const deleteInForeground: ChangeFactory = (driver) => ({
  description: { key: "delete-foreground", values: { object: describeObject(OTHER_NAMESPACE_SITE) } },
  apply: () => driver.delete(OTHER_NAMESPACE_SITE, "Foreground"),
});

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
    const partial = podsOf(driver, site).find((pod) => !includes(at(pod, "spec"), at(site, "spec.pod")));
    if (partial) return { key: "pod-spec", values: { object: describeObject(partial) } };
  }
  return undefined;
}

/** Ignores a create request that was already in flight when the deletion began. */
function isCreatedWhileDeleting({ store }: Driver, site: ApiObject, change: StoredChange): boolean {
  const { uid } = site.metadata;
  if (change.before !== undefined || activePods([change.object], uid).length === 0) return false;
  return store
    .changesOf(site)
    .some(
      ({ at: time, object }) =>
        object.metadata.uid === uid && isDeleting(object) && time < change.at - SECOND,
    );
}

function invariant(driver: Driver, change: StoredChange): Violation | undefined {
  if (change.object.kind !== "Pod") return undefined;
  for (const site of driver.store.list("Site")) {
    if (isCreatedWhileDeleting(driver, site, change))
      return { key: "pod-while-deleting", values: { object: describeObject(site) } };
    const wanted = Math.max(...driver.store.changesOf(site).map(({ object }) => replicasOf(object)));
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
  edgeCases: [
    creation([SECOND_SITE]),
    deletion(SECOND_SITE),
    creationInNewNamespace(OTHER_NAMESPACE_SITE),
    deleteInForeground,
    scale(0),
    scale(4),
  ],
  refusable: [scale(4), scale(3)],
  refusedKind: "Pod",
  childKinds: ["Pod"],
  cleanup: "owner",
  goal: (driver) => missingSample(driver) ?? pendingDeletion(driver) ?? goal(driver),
  invariant,
  count(driver) {
    const site = [...driver.declared.values()].at(-1);
    return { have: (site ? podsOf(driver, site) : allPods(driver)).length, wanted: replicasOf(site) };
  },
};
