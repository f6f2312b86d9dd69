/** English messages for broken links: the status of each, and its short reason. */
import type { Problem, ProblemKey, ProblemValues } from "../../../scene/model/problems";
import type { ProblemMessages } from "./problems";
import { diagnoses, type DiagnosisMessages } from "./diagnosis";
import { linkAdvice } from "./link-advice";

type Similar = Problem["similar"];
type LinkKey = keyof typeof reasons;

export interface LinkMessages {
  readonly reasons: {
    readonly [Key in LinkKey]: (values: ProblemValues[Key], similar: Similar) => string;
  };
  /** The reason for an object that does not exist, or that lacks `key`. */
  readonly missing: (kind: string, name: string, similar: Similar, key?: string) => string;
  readonly diagnoses: DiagnosisMessages;
  /** A caption's two lines. */
  readonly closedPort: (values: ProblemValues["closed-port"]) => readonly [string, string];
  /** `of` is "" for a field of the object that the sentence before names. */
  readonly check: (field: string, of: string) => string;
}

/** Ends a sentence about something that is missing. There may be more than the one that it names. */
const but = (verb: string, similar: Similar): string => (similar ? `, but ${verb} ${similar.name}.` : ".");

export const lackText = (lacks: "namespace" | "svc" | undefined): string =>
  lacks ? `The name lacks ${lacks === "svc" ? "the part svc" : "the namespace"}.` : "The name is malformed.";

const missing: LinkMessages["missing"] = (kind, name, similar, key) =>
  key
    ? `The ${kind} ${name} has no key ${key}${but("has", similar)}`
    : similar?.namespace
      ? `The ${kind} ${name} is in the namespace ${similar.namespace}.`
      : `There is no ${kind} ${name}${but("there is", similar)}`;

const noMatch = (_: object, similar: Similar): string =>
  similar?.deletedKind
    ? `Its pods are gone, because the ${similar.deletedKind} ${similar.name} was deleted.`
    : similar?.rejectedKind
      ? `No pod matches its selector, and the ${similar.rejectedKind} ${similar.name} was rejected.`
      : similar?.namespace
        ? `Pods with ${similar.name} are in the namespace ${similar.namespace}.`
        : `No pod matches its selector${similar ? `, but some have ${similar.name}` : ""}.`;

const ports = (open: readonly number[]): string => open.slice(0, 3).join(", ");

const reasons = {
  "no-pods-selected": noMatch,
  "empty-budget": noMatch,
  "closed-port": ({ name, workload, cause, targetPort, openPorts, labels, mayBeOutdated }) =>
    labels
      ? `${workload} shares the label${labels.length > 1 ? "s" : ""} ${labels.join(", ")} that ${name} selects.`
      : cause === "loopback-only"
        ? `The pods listen on ${targetPort} only at localhost.` +
          (mayBeOutdated
            ? " Check their configuration, and whether they have restarted since it changed."
            : "")
        : openPorts.length > 0
          ? `The pods listen on ${ports(openPorts)}, not on ${targetPort}.`
          : "The pods listen on no port.",
  "unknown-port-name": ({ targetPort }, similar) =>
    `No port is named ${targetPort}${but("one is named", similar)}`,
  "no-controller": ({ kind, cause, target, watched }, similar) =>
    watched
      ? `Its controller watches only the namespace ${watched}.`
      : {
          "no-class": `The ${kind} names no class, and no running controller takes it.`,
          "unknown-class": missing("class", target, similar),
          "not-running": target
            ? `No controller runs for the class ${target}.`
            : "No Ingress controller runs.",
          "no-gateway": target ? missing("Gateway", target, similar) : "The route names no Gateway.",
          refused: `No listener of the Gateway ${target} accepts the route.`,
        }[cause],
  "broken-backend": ({ missing: part, service, servicePort, namespace }, similar) =>
    ({
      service: missing("Service", service, similar),
      port: `The Service ${service} has no port ${servicePort}${but("has", similar)}`,
      grant: `No ReferenceGrant in ${namespace} permits it.`,
      option: "It is an ExternalName, and allowExternalNameServices is off.",
    })[part],
  "wrong-namespace": ({ host, service, namespace }) =>
    `${host} does not resolve. Check whether you mean ${service}.${namespace}.`,
  "unknown-host": ({ host, container, statefulSet, podHost, serviceHost, lacks }, similar) =>
    serviceHost
      ? `${lackText(lacks)} ${linkAdvice.callService(serviceHost)}`
      : podHost
        ? `The name ${host} does not resolve: ${linkAdvice.callPod(podHost)}`
        : statefulSet
          ? `The serviceName of ${statefulSet} is not ` +
            (similar ? `its headless Service ${similar.name}.` : "a headless Service.")
          : container
            ? `${container} is a container of the same pod: ${linkAdvice.callLocalhost()}`
            : missing("Service", host.split(".")[0] ?? "", similar),
  "broken-alias": ({ isShort }, similar) =>
    similar && isShort
      ? linkAdvice.fullAlias(similar.name)
      : `No Service has that name${but("one has", similar)}`,
  "wrong-protocol": ({ protocol }) => `The pods accept only TCP, not ${protocol}.`,
  "empty-rule": () => "The paths belong to the next rule, which has no host.",
  "missing-reference": ({ targetKind, target, key }, similar) => missing(targetKind, target, similar, key),
  "volume-mismatch": ({ volume, mismatch, wanted, offered }) =>
    `The free volume ${volume} ` +
    (mismatch === "class"
      ? `has ${offered ? `the class ${offered}` : "no class"}, ${wanted ? `not ${wanted}` : "the claim none"}.`
      : mismatch === "selector"
        ? `lacks the labels ${wanted}.`
        : `${mismatch === "size" ? "has" : "is"} ${offered}, not ${wanted}.`),
  "claim-blocked": ({ volume }) => `The volume ${volume} is Released.`,
  "no-scale-target": ({ targetKind, target, mistyped }, similar) =>
    mistyped
      ? linkAdvice.scaleTarget(mistyped.field, mistyped.expected)
      : missing(targetKind, target, similar),
  "no-request": ({ container, resource }) => `The container ${container} requests no ${resource}.`,
} satisfies { readonly [Key in ProblemKey]?: (values: ProblemValues[Key], similar: Similar) => string };

export const links: LinkMessages = {
  reasons,
  missing,
  diagnoses,
  closedPort: ({ name, targetPort, openPorts }) => [
    `The Service ${name} leads to port ${targetPort}, where nothing listens.`,
    `Its pods listen on ${openPorts.length > 0 ? `port ${ports(openPorts)}` : "no port"}.`,
  ],
  check: (field, of) => `Check ${field}${of && ` of the ${of}`}.`,
};

export type LinkProblems = Pick<ProblemMessages, Exclude<LinkKey, "claim-blocked">>;

export const linkProblems: LinkProblems = {
  "no-pods-selected": ({ name }) => `Service ${name} selects no pods`,
  "closed-port": ({ name, cause, workload }) =>
    `Service ${name} ` +
    (cause === "others-listen" ? `also selects ${workload}, whose port is closed` : "sends to a closed port"),
  "unknown-port-name": ({ name, targetPort }) => `Service ${name} sends to the unknown port ${targetPort}`,
  "no-controller": ({ kind, name }) => `no controller accepts the ${kind} ${name}`,
  "broken-backend": ({ kind, name, missing, namespace, service, servicePort }) =>
    `${kind} ${name}: ` +
    {
      service: `the Service ${service} does not exist in the namespace ${namespace}`,
      port: `the Service ${service} has no port ${servicePort}`,
      grant: `no ReferenceGrant permits the Service ${service} in the namespace ${namespace}`,
      option: `its controller refuses the ExternalName Service ${service} without allowExternalNameServices`,
    }[missing],
  "wrong-namespace": ({ name, service, namespace }) =>
    `${name} calls ${service}, which is in the namespace ${namespace}`,
  "unknown-host": ({ name, host }) => `${name} calls ${host}, which does not resolve`,
  "broken-alias": ({ name, host }) => `Service ${name} leads to ${host}, which does not resolve`,
  "wrong-protocol": ({ name, protocol }) => `Service ${name} forwards only ${protocol}`,
  "empty-rule": ({ name, host }) => `Ingress ${name} has no paths for ${host}`,
  "missing-reference": ({ kind, name, targetKind, target, key }) =>
    `${kind} ${name} needs the missing ${key ? `key ${key} of the ` : ""}${targetKind} ${target}`,
  "volume-mismatch": ({ name }) => `claim ${name} fits no free volume`,
  "no-scale-target": ({ name }) => `the autoscaler ${name} has no target`,
  "no-request": ({ name, target, resource }) =>
    `the autoscaler ${name} ${linkAdvice.scalingRequest(resource, target)}`,
  "empty-budget": ({ name }) => `the budget ${name} selects no pods`,
};
