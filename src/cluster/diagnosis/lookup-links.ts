/** The links from a pod or an ExternalName Service to a name that does not resolve. */
import { isDeleting, joinKey } from "../../kubernetes/api/objects/meta";
import type { Container, Pod, Service } from "../../kubernetes/api/types";
import type { FieldToCheck } from "../../shared/contracts/request-trace";
import type { Recorded } from "../recorded";
import { containersOf, type PodContainer } from "./evidence";
import { fieldIn, podField } from "./fields";
import type { BrokenLink } from "./link";
import { podReferences } from "./references";
import { selectedPods } from "./service";
import { namesakesOf, similarObject } from "./similar";
import { entriesOf, variablesOf, type Setting } from "./variables";
import { objectIdOf, templateOwnerOf } from "./workload";
import {
  DOMAIN,
  isForgotten,
  lackingPart,
  intendedService,
  SERVICE_NAME,
  serviceByName,
} from "./service-names";

const HOST_VARIABLE = /(?:^|_)(?:HOST|HOSTNAME|SERVER|ADDR|ADDRESS|URL|URI)$/i;
/** A name of one part, alone or in an address or URL. */
const HOST_VALUE = /^(?:[\w+]+:\/\/(?:[^@/]*@)?)?([a-z][a-z\d-]*)(?::\d+)?(?:\/.*)?$/;

/** The variables, arguments and mounted ConfigMap files of a container. Only a variable has a `name`. */
export function settingsOf(
  objects: Recorded,
  subject: PodContainer,
): (Setting & { readonly name?: string })[] {
  const { pod, container, field } = subject;
  const files = podReferences(pod.spec)
    .filter(
      ({ kind, volume }) =>
        kind === "ConfigMap" && container.volumeMounts?.some(({ name }) => name === volume),
    )
    .flatMap(({ name }) => entriesOf(objects, "ConfigMap", pod.metadata.namespace, name));
  const words = (["args", "command"] as const).map((list) => ({
    value: container[list]?.join(" ") ?? "",
    source: field(list),
  }));
  return [...variablesOf(objects, subject), ...words, ...files];
}

/**
 * The variable, argument or file that gives a pod the name. The same word may also name a user or a database, so an
 * address is preferred.
 * @param caller the container that made the call, if known
 */
export function fieldWithHost(
  objects: Recorded,
  pod: Pod,
  host: string,
  caller?: string,
): FieldToCheck | undefined {
  const found = containersOf(objects, pod)
    .filter(({ container }) => (caller ?? container.name) === container.name)
    .flatMap((subject) => settingsOf(objects, subject))
    .filter(({ value }) =>
      value
        .replaceAll(/[\w+]+:\/\/(?:[^@/\s]*@)?/g, " ")
        .split(/[^\w.-]/)
        .includes(host),
    );
  const address = found.find(
    ({ name = "", value }) =>
      HOST_VARIABLE.test(name) || ["//", "@", "-h "].some((start) => value.includes(start + host)),
  );
  return (address ?? found[0])?.source;
}

/** @param requested the namespace in which the name was looked up, which lacks the Service */
function namespaceLink(
  objects: Recorded,
  pod: Pod,
  host: string,
  requested: string,
  service: Service,
  container?: string,
): BrokenLink {
  const { id, name: caller } = templateOwnerOf(objects, pod);
  const { name, namespace } = service.metadata;
  const check = fieldWithHost(objects, pod, host, container) ?? podField(objects, pod, "containers");
  if (requested === pod.metadata.namespace && isForgotten(objects, pod, service))
    return {
      key: "unknown-host",
      values: { name: caller, host },
      link: { from: id, to: `Service/${requested}/${name}` },
      check,
    };
  return {
    key: "wrong-namespace",
    values: { name: caller, host, service: name, namespace },
    link: { from: id, to: objectIdOf(service) },
    check,
    similar: { name, namespace },
  };
}

/** The link of a name that lacks a part of a Service's full name, or has a wrong one. */
function malformedLink(
  objects: Recorded,
  pod: Pod,
  host: string,
  service: Service,
  container?: string,
): BrokenLink | undefined {
  const { name, namespace } = service.metadata;
  const owner = templateOwnerOf(objects, pod);
  // A script may build the name from a variable.
  const check = fieldWithHost(objects, pod, host, container) ?? fieldWithHost(objects, pod, name, container);
  const values = {
    name: owner.name,
    host,
    serviceHost: `${name}.${namespace}`,
    ...lackingPart(host, namespace),
  };
  return check && { key: "unknown-host", values, link: { from: owner.id, to: objectIdOf(service) }, check };
}

/** `POD.SERVICE` resolves only if the Service is the `serviceName` of the pod's StatefulSet. */
function podNameLink(objects: Recorded, caller: Pod, host: string): BrokenLink | undefined {
  const [label = "", ...rest] = host.split(".");
  const [service = "", namespace = caller.metadata.namespace] = rest;
  const pod = objects.pods.get(joinKey(namespace, label));
  const set = pod && templateOwnerOf(objects, pod);
  if (!pod || set?.kind !== "StatefulSet") return undefined;
  const { serviceName = "" } = objects.statefulSets.get(joinKey(namespace, set.name))?.spec ?? {};
  const headless = [...objects.services.values()]
    .filter((one) => one.spec.clusterIP === "None" && selectedPods(one, [pod]).length > 0)
    .map(({ metadata }) => metadata.name);
  if (service === "" || headless.includes(serviceName)) return undefined;
  const meant = headless.includes(service) ? service : headless[0];
  // The Service that the StatefulSet names exists, so its own links say what it lacks.
  if (!meant && objects.services.get(joinKey(namespace, serviceName))) return undefined;
  const { id: from, name } = templateOwnerOf(objects, caller);
  return {
    key: "unknown-host",
    values: { name, host, statefulSet: set.name },
    link: { from, to: `Service/${namespace}/${service}` },
    check: fieldIn(set.id, "spec.serviceName"),
    ...(meant && { similar: { name: meant } }),
  };
}

/** The link of a caller that gives a StatefulSet's pod no Service, another one, or the wrong namespace. */
function podHostLink(
  objects: Recorded,
  caller: Pod,
  host: string,
  container?: string,
): BrokenLink | undefined {
  const own = caller.metadata.namespace;
  const [label = "", service, requested = own] = host.split(".");
  const candidates = namesakesOf(objects.pods.values(), label).flatMap((pod) => {
    const { namespace } = pod.metadata;
    const { kind, name } = templateOwnerOf(objects, pod);
    const set = kind === "StatefulSet" ? objects.statefulSets.get(joinKey(namespace, name)) : undefined;
    const peers = objects.services.get(joinKey(namespace, set?.spec.serviceName ?? ""));
    return peers && selectedPods(peers, [pod]).length > 0 ? peers : [];
  });
  const meant =
    candidates.find(({ metadata }) => metadata.namespace === requested) ??
    candidates.find(({ metadata }) => metadata.name === service);
  if (meant === undefined) return undefined;
  const { name, namespace } = meant.metadata;
  // The right name does not resolve while the pod is not ready.
  if (name === service && namespace === requested) return undefined;
  const check = fieldWithHost(objects, caller, host, container);
  const owner = templateOwnerOf(objects, caller);
  const podHost = [label, name, ...(namespace === own ? [] : [namespace])].join(".");
  const link = { from: owner.id, to: objectIdOf(meant) };
  return check && { key: "unknown-host", values: { name: owner.name, host, podHost }, link, check };
}

/** The link behind a name that the cluster's DNS did not find. @param caller the container that looked it up */
export function lookupLink(
  objects: Recorded,
  pod: Pod,
  host: string,
  caller?: string,
): BrokenLink | undefined {
  const own = pod.metadata.namespace;
  if (serviceByName(objects, own, host)) return undefined;
  const ofPod = podNameLink(objects, pod, host) ?? podHostLink(objects, pod, host, caller);
  const parts = ofPod ? undefined : intendedService(objects, own, host);
  if (parts === undefined) return ofPod;
  const { name, requested } = parts;
  const meant = objects.services.get(joinKey(requested, name));
  if (meant) return malformedLink(objects, pod, host, meant, caller);
  const namesakes = namesakesOf(objects.services.values(), name);
  const service = namesakes.find(({ metadata }) => metadata.namespace === own) ?? namesakes[0];
  if (service) return namespaceLink(objects, pod, host, requested, service, caller);
  const check = fieldWithHost(objects, pod, host, caller);
  if (check === undefined) return undefined;
  const owner = templateOwnerOf(objects, pod);
  const container = pod.spec.containers.find((one) => one.name === host)?.name;
  return {
    key: "unknown-host",
    values: { name: owner.name, host, ...(container && { container }) },
    link: { from: owner.id, to: `Service/${requested}/${name}` },
    check,
    ...similarObject(objects.services.values(), requested, name),
  };
}

/** Spares most pods the resolution of their variables. */
const mayNameHost = ({ env = [], envFrom = [] }: Container): boolean =>
  envFrom.length > 0 || env.some(({ name }) => HOST_VARIABLE.test(name));

/** The links of the pods whose variables name a host that is a Service only in another namespace. */
export function configuredLinks(objects: Recorded): (readonly [uid: string, link: BrokenLink])[] {
  const services = Map.groupBy(objects.services.values(), ({ metadata }) => metadata.name);
  // A pod with its own aliases or search domains may resolve the name.
  const pods = [...objects.pods.values()].filter(
    ({ spec }) => !spec.hostAliases && !spec.dnsConfig?.searches,
  );
  return pods.flatMap((pod) =>
    (pod.spec.containers.some(mayNameHost) ? containersOf(objects, pod) : [])
      .slice(0, pod.spec.containers.length)
      .flatMap((subject) => variablesOf(objects, subject))
      .flatMap(({ name, value }) => {
        const host = HOST_VARIABLE.test(name) ? (HOST_VALUE.exec(value)?.[1] ?? "") : "";
        const [service] = services.get(host) ?? [];
        if (!service || isDeleting(pod) || objects.services.get(joinKey(pod.metadata.namespace, host)))
          return [];
        return [
          [pod.metadata.uid, namespaceLink(objects, pod, host, pod.metadata.namespace, service)] as const,
        ];
      }),
  );
}

/** A CNAME gets no search domain, so an alias for a Service needs that one's full name. */
export const externalNameLinks = (objects: Recorded): BrokenLink[] =>
  [...objects.services.values()].flatMap((alias): BrokenLink[] => {
    const { type, externalName: host = "" } = alias.spec;
    if (type !== "ExternalName") return [];
    const [, name, namespace = alias.metadata.namespace, suffix] =
      SERVICE_NAME.exec(host.replace(/\.$/, "")) ?? [];
    const target = objects.services.get(joinKey(namespace, name ?? ""));
    const isFull = suffix === `.${DOMAIN}`;
    if (name === undefined || (isFull ? target : !target)) return [];
    const others = [...objects.services.values()].filter((one) => one !== alias);
    const similar = target && target !== alias ? { name } : similarObject(others, namespace, name).similar;
    const from = objectIdOf(alias);
    return [
      {
        key: "broken-alias",
        values: { name: alias.metadata.name, host, ...(target && target !== alias && { isShort: true }) },
        link: { from },
        check: fieldIn(from, "spec.externalName"),
        ...(similar && { similar: { name: `${similar.name}.${similar.namespace ?? namespace}.${DOMAIN}` } }),
      },
    ];
  });
