/** Words the cause of a failure in a lab's test, in a few sentences. */
import type { Problem } from "../../scene/model/problems";
import type { PolicyHop, RequestTrace } from "../../shared/contracts/request-trace";
import { capitalize } from "../../shared/text/capitalize";
import { baseName, firstPart } from "../../shared/text/path";
import type { Cause } from "../labs/results";
import type { LabResultMessages } from "./en/lab-results";
import { clusterProblemText } from "./files";
import { hopText } from "./hop-text";

const MAX_RUNTIME_CHARS = 120;
/** A second problem is named only if both fit. */
const MAX_PROBLEMS_CHARS = 280;

export const withoutDefault = (name: string): string => name.replace(/^default\//, "");

/** Each layer of the runtime puts its own words first, so the reason is at the end. */
const endOf = (message: string): string =>
  message.length > MAX_RUNTIME_CHARS ? message.slice(-MAX_RUNTIME_CHARS).replace(/^\S*/, "…") : message;

function problemText(problem: Problem, { firstWords }: LabResultMessages): string {
  const { message = "" } = problem;
  const isOfRuntime = problem.key === "pods" && ["start", "pending"].includes(problem.values.cause);
  const shown = { ...problem, message: capitalize(isOfRuntime ? endOf(message) : message) };
  return clusterProblemText(shown, false).replace(firstWords, capitalize);
}

/** Says for each end of a connection which rule has allowed it, or that no policy selects it. */
function allowedTexts({ from, hops }: RequestTrace, words: LabResultMessages): readonly string[] {
  const own = hops.filter(({ depth }) => depth === 0);
  const policies = own.filter((hop): hop is PolicyHop => hop.kind === "policy");
  const target = own.findLast((hop) => hop.kind === "pod" || hop.kind === "ingress");
  // A node may always call its own pods, whatever selects them.
  const ends = [
    ["ingress", target?.host === from ? undefined : target?.pod],
    ["egress", from.includes("/") ? from : undefined],
  ] as const;
  return [
    ...policies.flatMap(({ allowedBy, direction }) =>
      allowedBy
        ? words.allowedBy(withoutDefault(allowedBy.policy), `spec.${direction}[${allowedBy.rule}]`)
        : [],
    ),
    ...ends.flatMap(([direction, pod]) =>
      pod && !policies.some((hop) => hop.direction === direction)
        ? words.unselected(firstPart(pod), baseName(pod), direction)
        : [],
    ),
  ];
}

/** @returns sentences, of which some may be empty or lack their full stop */
export function causeTexts(cause: Cause, words: LabResultMessages): readonly (string | undefined)[] {
  const { trace, usersError, usersCause, autoscalerTargets, check, isUnblocked, finding } = cause;
  if (trace && isUnblocked) return allowedTexts(trace, words);
  const hop =
    trace?.hops.find((one) => one.kind === "ingress" && one.ignoredService) ??
    trace?.hops[trace.failedHop ?? -1];
  const caption = hop && hopText(hop, withoutDefault).caption;
  // A request that should have failed has no cause among the cluster's problems.
  if (trace?.ok) return [caption?.sentence, caption?.more];
  // A trace explains a broken link on its path, but not why a pod cannot start.
  const problems = cause.problems.filter(({ link, key }) => !caption || !link || key === "pods");
  const texts = problems.map((problem) => problemText(problem, words));
  const isExplainedByPods =
    hop && "reason" in hop && hop.reason === "no-ready-pod" && problems[0]?.key === "pods";
  const ofUsers = usersCause ? words.usersCause(usersCause) : usersError && words.lastError(usersError);
  return [
    ...(caption ? [caption.sentence, isExplainedByPods ? "" : caption.more] : [ofUsers]),
    autoscalerTargets && words.autoscaler(autoscalerTargets),
    ...(texts.join(" ").length > MAX_PROBLEMS_CHARS ? texts.slice(0, 1) : texts),
    finding && words.finding(finding),
    check && words.check(check),
  ];
}
