/** German messages for the causes that `cluster/diagnosis` finds. */
import { baseName } from "../../../shared/text/path";
import { coresText, quantityText } from "../units";
import { componentDiagnosis } from "./component-diagnosis";
import { containerDiagnoses, containerReasons } from "./container-diagnosis";
import { denialReason } from "./policy-denial";
import { stage } from "./stage";
import type { DiagnosisMessages } from "../en/diagnosis";
import type { ReasonKey } from "../../../scene/why/reasons";
import { etcdDiagnoses } from "./etcd-data";
import { linkAdvice } from "./link-advice";

export const and = (names: readonly string[]): string =>
  names.length < 2 ? (names[0] ?? "") : `${names.slice(0, -1).join(", ")} und ${names.at(-1)}`;

/** The worker also gives these as reasons of Why. */
export const sharedReasons: Pick<DiagnosisMessages, keyof DiagnosisMessages & ReasonKey> = {
  "too-big": ({ resource, needs, free, node, isLimit }) => {
    const amount =
      resource === "cpu" ? coresText : (count: number) => quantityText(count, stage.placement.bytes);
    const what = resource === "cpu" ? "CPU" : "Speicher";
    const note = isLimit ? " Ohne eigenen Request gilt das Limit als Request." : "";
    return `Der Pod braucht ${amount(needs)} ${what}, aber höchstens ${amount(free)} sind frei, auf ${node}.${note}`;
  },
  "other-scheduler": ({ name }) =>
    `Der Pod verlangt den Scheduler ${name}. Keiner dieses Namens hat ihn platziert.`,
  "limit-range-default": ({ name, field, resource, value }) =>
    `Die LimitRange ${name} setzt ${value} als ${resource}-${field === "limit" ? "Limit" : "Request"} ` +
    "für Container ohne eigene Angabe.",
  "limit-range-bound": ({ name, bound, resource, value, type }) =>
    `Die LimitRange ${name} ` +
    {
      min: `verlangt mindestens ${value} ${resource}`,
      max: `erlaubt höchstens ${value} ${resource}`,
      maxLimitRequestRatio: `erlaubt als ${resource}-Limit höchstens das ${value}-Fache des Requests`,
    }[bound] +
    ` je ${type}.`,
  "quota-exceeded": ({ name, resource, hard, used }) =>
    `Die ResourceQuota ${name} begrenzt ${resource} in diesem Namespace auf ${hard}. Belegt: ${used}.`,
  "quota-requires": ({ name, resources }) =>
    `Die ResourceQuota ${name} begrenzt ${and(resources)}. ${linkAdvice.quotaResources(resources)}`,
  ...containerReasons,
};

export const diagnoses: DiagnosisMessages = {
  ...etcdDiagnoses,
  ...containerDiagnoses,
  component: componentDiagnosis,
  "no-node-label": ({ labels }, similar) =>
    `Kein geeigneter Node hat das Label ${labels.join(" oder ")}${similar ? `, aber einer hat ${similar.name}` : ""}.`,
  "node-cordoned": ({ node }) => `Der Node ${node} ist per Cordon gesperrt.`,
  "node-tainted": ({ node, taint }) => `Der Pod toleriert den Taint ${taint} des Nodes ${node} nicht.`,
  "higher-priority": ({ name, resource }) =>
    `Die Pods von ${name} haben eine höhere Priorität und belegen ` +
    (resource === "cpu" ? "die CPU." : "den Speicher."),
  "placement-rule": ({ rule }) => `Kein verfügbarer Node erfüllt ${rule} des Pods.`,
  "pod-security": ({ namespace, level }) =>
    `Der Namespace ${namespace} erzwingt die Pod-Security-Stufe ${level}, gegen die der Pod verstößt.`,
  "no-priority-class": ({ name }) => `Die PriorityClass ${name} gibt es nicht.`,
  "grant-gap": ({ kind, name, gap, account, verb, resource, mismatch }) =>
    `${kind} ${name} ` +
    {
      rule: mismatch
        ? `hat eine Regel mit ${verb} für ${resource}, aber für andere ${mismatch}.`
        : `hat keine Regel mit ${verb} für ${resource}.`,
      role: "nennt eine Rolle, die es nicht gibt.",
      account: `nennt den ServiceAccount ${account} eines anderen Namespaces.`,
      scope: "gilt nur im eigenen Namespace.",
    }[gap],
  "no-binding": ({ account, verb, resource }) =>
    `Kein Binding gibt dem ServiceAccount ${account} das Recht ${verb} für ${resource}.`,
  "policy-denies": (denial) =>
    `Die NetworkPolicy ${baseName(denial.policy)} erlaubt das nicht. ${denialReason(denial)}`,
  "no-replicas": ({ kind, name }) => `${kind} ${name} hat 0 Replicas.`,
  "no-service-port": ({ name, port }, similar) =>
    `Der Service ${name} hat keinen Port ${port}${similar ? `, aber ${similar.name}` : ""}.`,
  "injected-port": ({ name, variable, value, replacement }) =>
    `Kubernetes setzt ${variable} für den Service ${name} auf ${value}. ${linkAdvice.portVariable(replacement)}`,
  "login-rejected": ({ name, reason, message }) =>
    `${name} lehnt die Anmeldung ab: „${message}“` +
    {
      credentials: " Prüfe, ob Benutzer und Passwort des Clients zu denen des Servers passen.",
      database: " Prüfe, ob der Server diese Datenbank anlegt und ob ihr Name stimmt.",
      access: "",
    }[reason],
  "no-cluster-dns": ({ policy }) =>
    policy === "ClusterFirst"
      ? "Mit hostNetwork fragt der Pod das DNS seines Nodes, das keine Services kennt. " +
        linkAdvice.hostNetworkDns()
      : `Mit dnsPolicy: ${policy} nutzt der Pod nicht das Cluster-DNS.`,
  "not-published": ({ name }) =>
    `Der Service ${name} hat den Typ ClusterIP und ist nur im Cluster erreichbar.`,
  "unlisted-host": ({ name, host }) =>
    `Nutzer rufen ${host} auf, aber der Ingress ${name} hat keine Regel für diesen Host.`,
  "other-subject": ({ binding, subject, account }) =>
    `Das ${binding} nennt ${subject}, nicht den ServiceAccount ${account}.`,
  "missing-role": ({ binding, role }) => `Das ${binding} nennt die ${role}, die es nicht gibt.`,
  ...sharedReasons,
  reported: ({ message }) => message,
};
