/**
 * The ImagePolicyWebhook plugin: a backend decides whether a pod's images may run
 * (`plugin/pkg/admission/imagepolicy`).
 */
import { at, recordsIn, textIn } from "../../../shared/data/record";
import { ok, type Result } from "../../../shared/result";
import { pods } from "../../api/kinds/pod";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import { refuse, type AdmissionAttributes, type AdmissionPlugin } from "../admission/plugin";

/**
 * POSTs JSON and returns the parsed response or an error.
 * @param cluster the server, as a kubeconfig cluster entry
 */
export type Post = (process: Process, cluster: unknown, body: object) => Task<Result<unknown, string>>;

const MAX_CACHED_RESPONSES = 1024;

function specOf({ object, subresource, namespace }: AdmissionAttributes): object {
  const lists = subresource === "" ? ["containers", "initContainers"] : ["ephemeralContainers"];
  const containers = lists.flatMap((list) => recordsIn(at(object, `spec.${list}`)));
  const annotations = Object.entries(object?.metadata.annotations ?? {});
  return {
    containers: containers.map(({ image }) => ({ image })),
    annotations: Object.fromEntries(annotations.filter(([key]) => key.includes(".image-policy.k8s.io/"))),
    namespace,
  };
}

export function imagePolicy(
  policy: Readonly<Record<string, unknown>>,
  cluster: unknown,
  post: Post,
): AdmissionPlugin {
  const known = new Map<string, { readonly status: unknown; readonly until: Micros }>();
  function* statusOf(process: Process, spec: object): Task<Result<unknown, string>> {
    const key = JSON.stringify(spec);
    const kept = known.get(key);
    if (kept !== undefined && process.now < kept.until) return ok(kept.status);
    const review = { kind: "ImageReview", apiVersion: "imagepolicy.k8s.io/v1alpha1", spec };
    const response = yield* post(process, cluster, review);
    if (!response.ok) return response;
    const status = at(response.value, "status");
    const seconds =
      at(status, "allowed") === true ? Number(policy["allowTTL"]) || 300 : Number(policy["denyTTL"]) || 30;
    if (known.size >= MAX_CACHED_RESPONSES) known.clear();
    known.set(key, { status, until: process.now + seconds * SECOND });
    return ok(status);
  }
  return {
    name: "ImagePolicyWebhook",
    isValidating: true,
    handles: (def, subresource, operation) =>
      def === pods && ["", "ephemeralcontainers"].includes(subresource) && operation !== "DELETE",
    *admit(attributes, { process }) {
      const status = yield* statusOf(process, specOf(attributes));
      if (!status.ok) return policy["defaultAllow"] === true ? undefined : refuse(attributes, status.error);
      if (at(status.value, "allowed") === true) return undefined;
      const reason = textIn(status.value, "reason");
      return refuse(
        attributes,
        reason === ""
          ? "one or more images rejected by webhook backend"
          : `image policy webhook backend denied one or more images: ${reason}`,
      );
    },
  };
}
