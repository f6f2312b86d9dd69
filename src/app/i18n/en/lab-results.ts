/** English messages for the failures of a lab's tests. */
import type { AccessPeer, OpenConnection } from "../../../shared/contracts/lab-access";
import type { Namesake } from "../../../shared/contracts/namesake";
import type { FieldToCheck } from "../../../shared/contracts/request-trace";
import type { Comparison } from "../../lessons/format/condition";
import type { PropertyValue } from "../../lessons/judge/read-property";
import { firstWords } from "./problems";
import { propertyNames, propertyStates } from "./property-readings";
import { submission } from "./submission-problems";
import { failureText } from "./workload-captions";
import { workloadReadings } from "./workload-readings";

/** `from` is undefined for the users. `pod` is the last one that received the request. */
export interface RequestSummary {
  readonly from: string | undefined;
  readonly url: string;
  readonly ok: boolean;
  readonly status: number | undefined;
  readonly pod: string | undefined;
}

const valueText = (value: PropertyValue): string =>
  typeof value === "boolean" ? (value ? "yes" : "no") : value === "" ? "empty" : String(value ?? "not set");

const WANTED: Readonly<Partial<Record<Comparison, string>>> = {
  is: "be",
  "is not": "not be",
  has: "contain",
  prints: "contain",
  "does not print": "not contain",
  allows: "allow",
  "allows only": "allow only",
};

function peerText(peer: AccessPeer): string {
  if (peer.type === "pod") return `the pod ${peer.name}`;
  if (peer.type === "address") return `the address ${peer.ip}`;
  const { labels, namespace, namespaceLabels } = peer;
  const place = namespace ? `the namespace ${namespace}` : "a new namespace";
  return `a new pod${labels && ` with ${labels}`} in ${place}${namespaceLabels && ` with ${namespaceLabels}`}`;
}

export const labResults = {
  expected: (label: string) => `Expected: ${label}`,
  observed: (text: string) => `Observed: ${text}`,
  cause: (text: string) => `Cause: ${text}`,
  after: (span: string, observed: string) => `After ${span}: ${observed}`,
  overdue: (span: string) => `It took ${span}.`,
  /** By a condition's subject, in the form that `missing` needs. */
  kinds: {
    workload: "workload",
    pod: "pod",
    machine: "machine",
    component: "component",
    service: "Service",
    claim: "PersistentVolumeClaim",
    serviceaccount: "ServiceAccount",
  },
  missing: (kinds: readonly string[], name: string, near: string) =>
    `There is no ${kinds.join(" or ")} "${name}".${near && ` Did you mean "${near}"?`}`,
  missingKey: (secret: string, key: string) => `There is no Secret "${secret}" with the key "${key}".`,
  namesake: (other: Namesake): string =>
    other.type === "bare-pod"
      ? "Only a single Pod has that name. Check its kind."
      : `One of that name is in the namespace ${other.namespace}. Check metadata.namespace.`,
  request({ from = "outside", url, ok, status, pod }: RequestSummary): string {
    const request = `The request from ${from} to ${url}`;
    if (status !== undefined)
      return `${request} got the status ${status}${pod ? ` from the pod ${pod}` : ""}.`;
    return ok ? `${request} reached ${pod ? `the pod ${pod}` : "its target"}.` : `${request} failed.`;
  },
  body: (start: string) => (start === "" ? "The response is empty." : `The response begins with "${start}"`),
  serverImage: (image: string) => `The container that responded runs ${image}.`,
  openConnection: ({ direction, pod, peer, port, protocol }: OpenConnection) =>
    `The pod ${pod.name} may ${direction === "ingress" ? "be called by" : "call"} ${peerText(peer)}, ` +
    `on port ${port}/${protocol}.`,
  openHost: (url: string, pod: string) => `A request for ${url} reached the pod ${pod}.`,
  noReadyPod: (workload: string) => `The test needs a ready pod of ${workload}, but there is none.`,
  noNewPod: (workload: string) => `No new pod of ${workload} is ready.`,
  failedRequests: (count: number) => `${count} ${count === 1 ? "request" : "requests"} failed.`,
  served(percent: number | undefined): string {
    if (percent === undefined) return "The users have no address to call.";
    return percent === 0 ? "No request succeeded." : `Only ${percent} % of the requests succeeded.`;
  },
  printed: (output: string) =>
    output === "" ? "The value is missing: the test's command printed nothing." : `The test got: ${output}`,
  commandFailed: (error: string) =>
    `The test's command failed${error ? `: ${error}` : " without a message."}`,
  succeeded: "The test's command succeeded, but must fail.",
  value(subject: string, observed: PropertyValue, wanted?: readonly [Comparison, PropertyValue]): string {
    const demand = wanted && `, but must ${WANTED[wanted[0]] ?? `be ${wanted[0]}`} ${valueText(wanted[1])}`;
    return `${subject} is ${valueText(observed)}${demand ?? ""}.`;
  },
  /** @param namespace "" for all namespaces, and undefined for a URL */
  surplusRight: (role: string, binding: string, right: string, namespace: string | undefined) =>
    `Through the ${binding}, the ${role} also allows "${right}"` +
    (namespace === undefined
      ? "."
      : namespace
        ? ` in the namespace ${namespace}.`
        : " in the whole cluster."),
  missingRight: (right: string, needed: string, role: string, written: string) =>
    `The right "${right}" is missing. It needs ${needed}, but the ${role} has ${written}.`,
  lackingRight: (right: string) => `The right "${right}" is missing.`,
  providedSelector: (service: string, labels: string) =>
    `The provided Service ${service} selects ${labels}. Check the labels in your pod template.`,
  allowedBy: (policy: string, rule: string) => `The rule ${rule} of the NetworkPolicy ${policy} allows it.`,
  unselected: (namespace: string, pod: string, direction: string) =>
    `No NetworkPolicy in the namespace ${namespace} selects the pod ${pod} for ${direction}.`,
  copiedTo: (place: string) => `The Secret's value is also in the ${place}.`,
  notText:
    "A Secret's data is read as base64, and this value does not decode to text. " +
    "Check whether it is plain text, which belongs in stringData.",
  characters: (count: number) => `The value has ${count} ${count === 1 ? "character" : "characters"}.`,
  check: ({ kind, namespace, name, field }: FieldToCheck) =>
    `Check ${field} of the ${kind} ${name}${namespace && ` in the namespace ${namespace}`}.`,
  lastError: (error: string) => `The users' last error was: ${error}`,
  usersCause: failureText,
  autoscalerRange: (min: number, max: number) =>
    `The autoscaler has minReplicas: ${min} and maxReplicas: ${max}.`,
  autoscaler: (targets: string) => `Its measurement and target are ${targets}.`,
  firstWords,
  workloadReadings,
  propertyNames,
  propertyStates,
  setup: (reason: string) => `The lab's setup failed, whatever the files say. ${reason}`,
  setupViolation: {
    "controller-code": "It starts controller code, which a test does not run.",
    "too-much-work": "It makes the cluster do more work than a test allows.",
  },
  theValue: "The value",
  noValue: (subject: string) => `${subject} is missing.`,
  noOtherValue: "The value to compare it with is missing.",
  faultyCondition: (line: number) =>
    `The condition in line ${line} has an error, so it is never met. Tell its author.`,
  noRequest: "No request was sent.",
  gaveUp: "The test gave up waiting after 20 minutes.",
  submission,
};

export type LabResultMessages = typeof labResults;
