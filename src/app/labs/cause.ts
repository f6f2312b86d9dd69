/** Collects the cluster's own explanation of a failed expectation or move. */
import type { Scene } from "../../scene/model/scene";
import type { RequestTrace } from "../../shared/contracts/request-trace";
import type { Condition } from "../lessons/format/condition";
import { isStored } from "../lessons/format/properties";
import { valueOf, withNames, type CheckContext } from "../lessons/judge/check-evaluator";
import { findWorkload } from "../lessons/judge/property-kind";
import { suggestMissingName } from "../lessons/judge/read-property";
import { namesakeOf } from "./namesake";
import { surplusRight } from "../lessons/judge/rights";
import type { Cause } from "./results";
import type { TestCluster } from "./test-cluster";

const MAX_PROBLEMS = 2;
/** Only some of the users' requests may fail, as when one pod of three is broken. */
const USER_PROBES = 4;

export const readsSubject = ({ left }: Condition, subject: "request" | "users"): boolean =>
  left.kind === "read" && left.name === subject && left.subjects.includes(subject);

export const problemsOf = ({ problems }: Scene): Cause["problems"] =>
  problems
    .filter(({ key, system, severity }) => key !== "requests" && !system && severity !== "progress")
    .slice(0, MAX_PROBLEMS);

/** Sends requests as the users do, until one fails. They come after the failure, so no replay shows them. */
function failingUserRequest({ cluster }: TestCluster): RequestTrace | undefined {
  const site = cluster.machines.users.control.target();
  if (site === undefined) return undefined;
  const url = `http://${site.host || site.ip}:${site.port}${site.path ?? "/"}`;
  for (let attempt = 0; attempt < USER_PROBES; attempt++) {
    if (!cluster.apply({ type: "trace-request", from: "users", url }).ok) return undefined;
    const trace = cluster.tracer.finishCommand();
    if (!trace.ok) return trace;
  }
  return undefined;
}

function causeOfFailedUsers({ traffic, services }: Scene, session: TestCluster): Omit<Cause, "problems"> {
  const { lastError: usersError, cause: usersCause, service = "" } = traffic;
  if (usersCause?.key !== "pod-stopping")
    return { trace: failingUserRequest(session), usersError, usersCause };
  // A later request would miss that pod. Without a ready one, a slower shutdown would not have helped.
  const { name = "", readyEndpoints } = services[service] ?? {};
  return { usersCause: readyEndpoints === 0 ? { key: "no-endpoints", name } : usersCause };
}

export function causeOf(condition: Condition, context: CheckContext, session: TestCluster): Cause {
  const { left } = condition;
  const { scene, names } = context;
  const problems = problemsOf(scene);
  if (readsSubject(condition, "request")) return { trace: scene.lastTrace, problems };
  if (readsSubject(condition, "users")) return { ...causeOfFailedUsers(scene, session), problems };
  if (left.kind !== "read") return { problems };
  if (condition.comparison === "allows only") {
    const [rights = "", allowed] = [left, condition.right].map((value) => valueOf(value, context));
    return { surplus: surplusRight(String(rights), String(allowed)), problems: [] };
  }
  const name = withNames(left.name, names);
  const near = suggestMissingName(left.subjects, name, context);
  const namesake = near === undefined ? undefined : namesakeOf(left.subjects, name, scene);
  if (namesake) return { missing: { name, near: "" }, namesake, problems: [] };
  const autoscalerTargets =
    left.property === "wanted" ? findWorkload(scene, name)?.autoscaler?.targets : undefined;
  const missing = near === undefined ? undefined : { name, near };
  // The state of pods does not explain the content of an object.
  return { missing, autoscalerTargets, problems: left.subjects.some(isStored) ? [] : problems };
}
