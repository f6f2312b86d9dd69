/** Problems of the exercise's kind Site, the only custom resource whose desired state is known. */
import { at, recordsIn, textIn } from "../../shared/data/record";
import { parseTime } from "../../shared/time/time";
import { isDeleting } from "../../kubernetes/api/objects/meta";
import { SECOND } from "../../machine/kernel/time";
import type { ProblemCollector, ProblemInput } from "./input";

/** The time that a controller has to react to a changed Site. */
const REACTION_TIME = 5 * SECOND;

export function addSiteProblems(
  { cluster: { recorded, kernel } }: ProblemInput,
  found: ProblemCollector,
): void {
  for (const site of recorded.sites.values()) {
    const { uid, name = "", namespace, managedFields } = site.metadata;
    const owned = [...recorded.pods.values()].filter(({ metadata }) =>
      metadata.ownerReferences?.some((owner) => owner.uid === uid),
    );
    const count = owned.filter((pod) => !isDeleting(pod)).length;
    const want = isDeleting(site) ? 0 : Number(at(site, "spec.replicas") ?? 0);
    if (count === want) continue;
    const isChanging =
      (count < want && owned.some(isDeleting)) ||
      recordsIn(managedFields).some(
        (entry) =>
          at(entry, "fieldsV1.f:spec") !== undefined &&
          kernel.now < parseTime(textIn(entry, "time")) + REACTION_TIME,
      );
    found.add({
      key: "site-pods",
      values: { name, count, want },
      severity: isChanging ? "progress" : "warning",
      subject: { kind: "object", id: `sites.kubarium.dev/${namespace}/${name}` },
    });
  }
}
