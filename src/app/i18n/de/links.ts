/** German messages for broken links: the status of each, and its short reason. */
import type { Problem } from "../../../scene/model/problems";
import type { LinkMessages, LinkProblems } from "../en/links";
import { diagnoses } from "./diagnosis";
import { linkAdvice } from "./link-advice";

type Similar = Problem["similar"];

const but = (similar: Similar): string => (similar ? `, aber ${similar.name}.` : ".");

export const lackText = (lacks: "namespace" | "svc" | undefined): string =>
  lacks
    ? `Dem Namen fehlt ${lacks === "svc" ? "der Teil svc" : "der Namespace"}.`
    : "Der Name ist falsch aufgebaut.";

const missing: LinkMessages["missing"] = (kind, name, similar, key) =>
  key
    ? `${kind} ${name} hat keinen Schlüssel ${key}${but(similar)}`
    : similar?.namespace
      ? `${kind} ${name} liegt im Namespace ${similar.namespace}.`
      : `${kind} ${name} gibt es nicht${but(similar)}`;

const noMatch = (_: object, similar: Similar): string =>
  similar?.deletedKind
    ? `Seine Pods fehlen, weil ${similar.deletedKind} ${similar.name} gelöscht wurde.`
    : similar?.rejectedKind
      ? `Kein Pod passt zum Selector, und ${similar.rejectedKind} ${similar.name} wurde abgelehnt.`
      : similar?.namespace
        ? `Pods mit ${similar.name} liegen im Namespace ${similar.namespace}.`
        : `Kein Pod passt zum Selector${similar ? `, aber es gibt ${similar.name}` : ""}.`;

const ports = (open: readonly number[]): string => open.slice(0, 3).join(", ");

export const links: LinkMessages = {
  reasons: {
    "no-pods-selected": noMatch,
    "empty-budget": noMatch,
    "closed-port": ({ name, workload, cause, targetPort, openPorts, labels, mayBeOutdated }) =>
      labels
        ? `${name} wählt ${labels.join(", ")} aus, und das hat auch ${workload}.`
        : cause === "loopback-only"
          ? `Die Pods lauschen auf ${targetPort} nur an localhost.` +
            (mayBeOutdated
              ? " Prüfe ihre Konfiguration, und ob sie seit deren Änderung neu gestartet sind."
              : "")
          : openPorts.length > 0
            ? `Die Pods lauschen auf ${ports(openPorts)}, nicht auf ${targetPort}.`
            : "Die Pods lauschen auf keinem Port.",
    "unknown-port-name": ({ targetPort }, similar) =>
      `Es gibt keinen Port namens ${targetPort}${but(similar)}`,
    "no-controller": ({ cause, target, watched }, similar) =>
      watched
        ? `Sein Controller beobachtet nur den Namespace ${watched}.`
        : {
            "no-class": "Kein laufender Controller nimmt den Ingress ohne Klasse an.",
            "unknown-class": missing("Die Klasse", target, similar),
            "not-running": target
              ? `Es läuft kein Controller für die Klasse ${target}.`
              : "Es läuft kein Ingress-Controller.",
            "no-gateway": target ? missing("Das Gateway", target, similar) : "Die Route nennt kein Gateway.",
            refused: `Kein Listener des Gateways ${target} nimmt die Route an.`,
          }[cause],
    "broken-backend": ({ missing: part, service, servicePort, namespace }, similar) =>
      ({
        service: missing("Service", service, similar),
        port: `Der Service ${service} hat keinen Port ${servicePort}${but(similar)}`,
        grant: `Kein ReferenceGrant in ${namespace} erlaubt das.`,
        option: "Er ist ein ExternalName, und allowExternalNameServices ist aus.",
      })[part],
    "wrong-namespace": ({ host, service, namespace }) =>
      `${host} ist nicht auflösbar. Prüfe, ob du ${service}.${namespace} meinst.`,
    "unknown-host": ({ host, container, statefulSet, podHost, serviceHost, lacks }, similar) =>
      serviceHost
        ? `${lackText(lacks)} ${linkAdvice.callService(serviceHost)}`
        : podHost
          ? `${host} ist nicht auflösbar: ${linkAdvice.callPod(podHost)}`
          : statefulSet
            ? `Der serviceName von ${statefulSet} ist ` +
              (similar ? `nicht sein Headless-Service ${similar.name}.` : "kein Headless-Service.")
            : container
              ? `${container} ist ein Container desselben Pods: ${linkAdvice.callLocalhost()}`
              : missing("Service", host.split(".")[0] ?? "", similar),
    "broken-alias": ({ isShort }, similar) =>
      similar && isShort ? linkAdvice.fullAlias(similar.name) : `Diesen Service gibt es nicht${but(similar)}`,
    "wrong-protocol": ({ protocol }) => `Die Pods nehmen nur TCP an, nicht ${protocol}.`,
    "empty-rule": () => "Die Pfade gehören zur nächsten Regel, die keinen Host hat.",
    "missing-reference": ({ targetKind, target, key }, similar) => missing(targetKind, target, similar, key),
    "volume-mismatch": ({ volume, mismatch, wanted, offered }) =>
      mismatch === "selector"
        ? `Dem freien Volume ${volume} fehlen die Labels ${wanted}.`
        : `Das freie Volume ${volume} ` +
          (mismatch === "class"
            ? `hat ${offered ? `die Klasse ${offered}` : "keine Klasse"}, ` +
              (wanted ? `nicht ${wanted}.` : "der Claim keine.")
            : `${mismatch === "size" ? "hat" : "ist"} ${offered}, nicht ${wanted}.`),
    "claim-blocked": ({ volume }) => `Das Volume ${volume} ist Released.`,
    "no-scale-target": ({ targetKind, target, mistyped }, similar) =>
      mistyped
        ? linkAdvice.scaleTarget(mistyped.field, mistyped.expected)
        : missing(targetKind, target, similar),
    "no-request": ({ container, resource }) =>
      `Der Container ${container} hat keinen Request für ${resource}.`,
  },
  missing,
  diagnoses,
  closedPort: ({ name, targetPort, openPorts }) => [
    `Der Service ${name} führt zu Port ${targetPort}, auf dem nichts lauscht.`,
    `Seine Pods lauschen auf ${openPorts.length > 0 ? `Port ${ports(openPorts)}` : "keinem Port"}.`,
  ],
  check: (field, of) => `Prüfe ${field}${of && ` in ${of}`}.`,
};

export const linkProblems: LinkProblems = {
  "no-pods-selected": ({ name }) => `Service ${name} wählt keine Pods aus`,
  "closed-port": ({ name, cause, workload }) =>
    `Service ${name} ` +
    (cause === "others-listen"
      ? `wählt auch ${workload} aus, dessen Port geschlossen ist`
      : "sendet an einen geschlossenen Port"),
  "unknown-port-name": ({ name, targetPort }) =>
    `Service ${name} sendet an den unbekannten Port ${targetPort}`,
  "no-controller": ({ kind, name }) => `Kein Controller nimmt ${kind} ${name} an`,
  "broken-backend": ({ kind, name, missing, namespace, service, servicePort }) =>
    `${kind} ${name}: ` +
    {
      service: `Der Service ${service} fehlt im Namespace ${namespace}`,
      port: `Der Service ${service} hat keinen Port ${servicePort}`,
      grant: `Kein ReferenceGrant erlaubt den Service ${service} im Namespace ${namespace}`,
      option: `Ohne allowExternalNameServices lehnt der Controller den ExternalName-Service ${service} ab`,
    }[missing],
  "wrong-namespace": ({ name, service, namespace }) =>
    `${name} ruft den Service ${service} auf, der im Namespace ${namespace} liegt`,
  "unknown-host": ({ name, host }) => `${name} ruft ${host} auf, was nicht auflösbar ist`,
  "broken-alias": ({ name, host }) => `Service ${name} verweist auf ${host}, was nicht auflösbar ist`,
  "wrong-protocol": ({ name, protocol }) => `Service ${name} leitet nur ${protocol} weiter`,
  "empty-rule": ({ name, host }) => `Ingress ${name} hat keine Pfade für ${host}`,
  "missing-reference": ({ kind, name, targetKind, target, key }) =>
    `${kind} ${name} fehlt ${key ? `der Schlüssel ${key} in ` : ""}${targetKind} ${target}`,
  "volume-mismatch": ({ name }) => `Claim ${name} passt zu keinem freien Volume`,
  "no-scale-target": ({ name }) => `der Autoscaler ${name} hat kein Ziel`,
  "no-request": ({ name, target, resource }) =>
    `der Autoscaler ${name} ${linkAdvice.scalingRequest(resource, target)}`,
  "empty-budget": ({ name }) => `das Budget ${name} wählt keine Pods aus`,
};
