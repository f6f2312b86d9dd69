/** English messages for the causes that `cluster/diagnosis` finds. */
import type { DiagnosisValues, Problem } from "../../../scene/model/problems";
import { baseName } from "../../../shared/text/path";
import { coresText, quantityText } from "../units";
import { componentDiagnosis } from "./component-diagnosis";
import { containerDiagnoses, containerReasons } from "./container-diagnosis";
import { denialReason } from "./policy-denial";
import { stage } from "./stage";
import type { ReasonKey } from "../../../scene/why/reasons";
import { etcdDiagnoses } from "./etcd-data";
import { linkAdvice } from "./link-advice";

export type DiagnosisMessages = {
  readonly [Key in keyof DiagnosisValues]: (
    values: DiagnosisValues[Key],
    similar?: Problem["similar"],
  ) => string;
};

export const and = (names: readonly string[]): string =>
  names.length < 2 ? (names[0] ?? "") : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;

/** The worker also gives these as reasons of Why. */
export const sharedReasons: Pick<DiagnosisMessages, keyof DiagnosisMessages & ReasonKey> = {
  "too-big": ({ resource, needs, free, node, isLimit }) => {
    const amount =
      resource === "cpu" ? coresText : (count: number) => quantityText(count, stage.placement.bytes);
    const what = resource === "cpu" ? "CPU" : "memory";
    const note = isLimit ? " The limit became the request, because none is set." : "";
    return `It requests ${amount(needs)} ${what}, but at most ${amount(free)} is free, on ${node}.${note}`;
  },
  "other-scheduler": ({ name }) => `It specifies the scheduler ${name}, which has not scheduled it.`,
  "limit-range-default": ({ name, field, resource, value }) =>
    `The LimitRange ${name} supplies the ${resource} ${field} ${value} for containers that set none.`,
  "limit-range-bound": ({ name, bound, resource, value, type }) =>
    `The LimitRange ${name} ` +
    {
      min: `requires at least ${value} of ${resource}`,
      max: `allows at most ${value} of ${resource}`,
      maxLimitRequestRatio: `allows a ${resource} limit of at most ${value} times the request`,
    }[bound] +
    ` per ${type}.`,
  "quota-exceeded": ({ name, resource, hard, used }) =>
    `The ResourceQuota ${name} limits ${resource} to ${hard} in this namespace, with ${used} in use.`,
  "quota-requires": ({ name, resources }) =>
    `The ResourceQuota ${name} limits ${and(resources)}. ${linkAdvice.quotaResources(resources)}`,
  ...containerReasons,
};

export const diagnoses: DiagnosisMessages = {
  ...etcdDiagnoses,
  ...containerDiagnoses,
  component: componentDiagnosis,
  "no-node-label": ({ labels }, similar) =>
    `No suitable node has the label ${labels.join(" or ")}${similar ? `, but one has ${similar.name}` : ""}.`,
  "node-cordoned": ({ node }) => `The node ${node} is cordoned.`,
  "node-tainted": ({ node, taint }) => `The pod does not tolerate the taint ${taint} of the node ${node}.`,
  "higher-priority": ({ name, resource }) =>
    `The pods of ${name} have a higher priority, and reserve the ${resource === "cpu" ? "CPU" : resource}.`,
  "placement-rule": ({ rule }) => `No available node satisfies its ${rule}.`,
  "pod-security": ({ namespace, level }) =>
    `The namespace ${namespace} enforces the Pod Security level ${level}, which the pod violates.`,
  "no-priority-class": ({ name }) => `There is no PriorityClass ${name}.`,
  "grant-gap": ({ kind, name, gap, account, verb, resource, mismatch }) =>
    `The ${kind} ${name} ` +
    {
      rule: mismatch
        ? `has a rule to ${verb} ${resource}, but for other ${mismatch}.`
        : `has no rule to ${verb} ${resource}.`,
      role: "names a role that does not exist.",
      account: `names the ServiceAccount ${account} of another namespace.`,
      scope: "applies only in its own namespace.",
    }[gap],
  "no-binding": ({ account, verb, resource }) =>
    `No binding allows the ServiceAccount ${account} to ${verb} ${resource}.`,
  "policy-denies": (denial) =>
    `The NetworkPolicy ${baseName(denial.policy)} does not allow it. ${denialReason(denial)}`,
  "no-replicas": ({ kind, name }) => `The ${kind} ${name} has 0 replicas.`,
  "no-service-port": ({ name, port }, similar) =>
    `The Service ${name} has no port ${port}${similar ? `, but has ${similar.name}` : ""}.`,
  "injected-port": ({ name, variable, value, replacement }) =>
    `Kubernetes sets ${variable} to ${value}, for the Service ${name}. ${linkAdvice.portVariable(replacement)}`,
  "login-rejected": ({ name, reason, message }) =>
    `${name} rejects the login: “${message}”` +
    {
      credentials: " Check whether the client's user and password match the server's.",
      database: " Check whether the server creates that database, and whether its name is right.",
      access: "",
    }[reason],
  "no-cluster-dns": ({ policy }) =>
    policy === "ClusterFirst"
      ? "With hostNetwork, the pod asks its node's DNS, which knows no Services. " +
        linkAdvice.hostNetworkDns()
      : `With dnsPolicy: ${policy}, it does not use the cluster's DNS.`,
  "not-published": ({ name }) =>
    `The Service ${name} has the type ClusterIP, which only the cluster can reach.`,
  "unlisted-host": ({ name, host }) =>
    `Users call ${host}, but the Ingress ${name} has no rule for this host.`,
  "other-subject": ({ binding, subject, account }) =>
    `The ${binding} names the ${subject}, not the ServiceAccount ${account}.`,
  "missing-role": ({ binding, role }) => `The ${binding} names the ${role}, which does not exist.`,
  ...sharedReasons,
  reported: ({ message }) => message,
};
