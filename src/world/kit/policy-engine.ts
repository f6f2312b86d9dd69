/** Shared by policy engines, which evaluate writes against their custom resources. */
import { admissionResponse, reviewIn, type AdmissionDecision, type Review } from "./admission-review";
import { plain } from "./responses";
import { resources, type ApiObject, type ResourceDefinition } from "./api";
import type { RestClient } from "./client";
import { imageRunning } from "./controller-image";
import type { Entry } from "./entry";
import type { Task } from "./kernel";
import { podClient } from "./pod-client";
import type { Call } from "./runtime";
import { textsIn } from "./shared";
import { standIn, standInThat } from "./stand-in";

export interface PolicyEngine {
  /** Background work besides serving webhooks. */
  run(): Task;
  /** @param path identifies the webhook being called */
  judge(path: string, review: Review): AdmissionDecision;
}

/** Whether a list contains the name or the wildcard `*`. */
export const isAmong = (wanted: string, names: unknown): boolean =>
  textsIn(names).some((one) => one === "*" || one === wanted);

/** Finds a listable built-in kind. @param group undefined matches any group */
export const definedAs = (group: string | undefined, kind: string): ResourceDefinition | undefined =>
  resources.find(
    (def) => (group === undefined || def.group === group) && def.kind === kind && def.verbs.includes("list"),
  );

/** Builds a review of an existing object for background evaluation. Its operation is empty. */
export function reviewOf({ group, version, kind, resource }: ResourceDefinition, object: ApiObject): Review {
  const { uid = "", namespace = "", name = "" } = object.metadata;
  return {
    uid,
    kind: { group, version, kind },
    resource: { group, version, resource },
    operation: "",
    namespace,
    name,
    userInfo: { username: "", groups: [] },
    object: { ...object, apiVersion: group === "" ? version : `${group}/${version}`, kind },
    oldObject: null,
  };
}

export const engineImage = (
  names: string,
  Engine: new (client: RestClient, call: Call) => PolicyEngine,
): Entry => ({
  ...imageRunning(names, 30, function* run(call) {
    const client = call.context.isMain ? podClient(call, call.words[0] ?? "") : undefined;
    if (client === undefined) return yield* standIn(call);
    const engine = new Engine(client, call);
    call.process.spawn("policies", engine.run());
    return yield* standInThat(call, (asked) => {
      const review = reviewIn(asked);
      return review === undefined ? plain("ok") : admissionResponse(review, engine.judge(asked.path, review));
    });
  }),
  callsApi: true,
});
