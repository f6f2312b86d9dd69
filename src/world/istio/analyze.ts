/** `istioctl analyze`: finds namespaces and pods without proxies, and dangling references in VirtualServices. */
import type { Task } from "../kit/kernel";
import { at, jsonOrText, recordsIn, textIn, textsIn, type GoFlags } from "../kit/shared";
import { reportToolError, type ShellIo } from "../kit/shell";

type Item = Readonly<Record<string, unknown>>;

const spaceOf = (item: Item): string => textIn(item["metadata"], "namespace");
const nameOf = (item: Item): string => textIn(item["metadata"], "name");
const keyOf = (item: Item): string => `${spaceOf(item)}/${nameOf(item)}`;
const hostIn = (item: Item, host: string): string =>
  host.includes(".") ? host : `${host}.${spaceOf(item)}.svc.cluster.local`;

function missingOf(virtual: Item, all: (kind: string) => readonly Item[]): readonly string[] {
  const gateways = textsIn(at(virtual, "spec.gateways")).filter(
    (name) =>
      name !== "mesh" &&
      !all("Gateway").some((one) => [name, `${spaceOf(virtual)}/${name}`].includes(keyOf(one))),
  );
  const routes = recordsIn(at(virtual, "spec.http")).flatMap((rule) => recordsIn(rule["route"]));
  const others = routes.flatMap(({ destination }) => {
    const [host, subset] = [textIn(destination, "host"), textIn(destination, "subset")];
    const full = hostIn(virtual, host);
    const isHost =
      all("Service").some((one) => hostIn(one, nameOf(one)) === full) ||
      all("ServiceEntry").some((one) => textsIn(at(one, "spec.hosts")).includes(host));
    const isSubset = all("DestinationRule").some(
      (one) =>
        hostIn(one, textIn(one["spec"], "host")) === full &&
        recordsIn(at(one, "spec.subsets")).some(({ name }) => name === subset),
    );
    return [
      ...(isHost ? [] : [`host not found: "${host}"`]),
      ...(subset === "" || isSubset ? [] : [`host+subset in destinationrule not found: "${host}+${subset}"`]),
    ];
  });
  return [...new Set([...gateways.map((name) => `gateway not found: "${name}"`), ...others])];
}

function lacksProxy(pod: Item): boolean {
  const containers = ["initContainers", "containers"].flatMap((list) => recordsIn(at(pod, `spec.${list}`)));
  const isLeftOut = ["labels", "annotations"].some(
    (of) => textIn(at(pod, `metadata.${of}`), "sidecar.istio.io/inject") === "false",
  );
  return (
    !isLeftOut &&
    at(pod, "spec.hostNetwork") !== true &&
    !containers.some(({ name }) => name === "istio-proxy")
  );
}

export function* analyze(io: ShellIo, flags: GoFlags): Task<number> {
  if (flags.rest.some((arg) => /\.ya?ml$/.test(arg)))
    return reportToolError(io, "Error: only the cluster is analyzed here, no files");
  const isAll = flags.has("all-namespaces");
  const space =
    flags.value("namespace") ??
    ((yield* io.output("kubectl config view --minify -o jsonpath='{..namespace}'")) || "default");
  const items: Item[] = [];
  for (const kinds of [
    "namespaces,services,pods",
    "virtualservices,destinationrules,serviceentries,gateways.networking.istio.io",
  ])
    items.push(
      ...recordsIn(at(jsonOrText(yield* io.output(`kubectl get ${kinds} -A -o json 2> /dev/null`)), "items")),
    );
  const all = (kind: string): readonly Item[] => items.filter((one) => one["kind"] === kind);
  const spaces = all("Namespace").filter((one) =>
    isAll ? !/^(?:kube-|istio-system$)/.test(nameOf(one)) : nameOf(one) === space,
  );
  if (spaces.length === 0) return reportToolError(io, `Error: namespace "${space}" not found`);
  const labelled = (value: string): readonly string[] =>
    spaces.filter((one) => textIn(at(one, "metadata.labels"), "istio-injection") === value).map(nameOf);
  const errors = all("VirtualService")
    .filter((one) => isAll || spaceOf(one) === space)
    .flatMap((one) =>
      missingOf(one, all).map((what) => `Error [IST0101] (VirtualService ${keyOf(one)}) Referenced ${what}`),
    );
  const lines = [
    ...errors,
    ...all("Pod")
      .filter((pod) => labelled("enabled").includes(spaceOf(pod)) && lacksProxy(pod))
      .map(
        (pod) =>
          `Warning [IST0103] (Pod ${keyOf(pod)}) The pod ${keyOf(pod)} is missing the Istio proxy. ` +
          "This can often be resolved by restarting or redeploying the workload.",
      ),
    ...labelled("").map(
      (name) =>
        `Info [IST0102] (Namespace ${name}) The namespace is not enabled for Istio injection. Run 'kubectl label ` +
        `namespace ${name} istio-injection=enabled' to enable it.`,
    ),
  ];
  const what = isAll ? "all namespaces" : `namespace: ${space}`;
  io.out(
    lines.length === 0 ? `✔ No validation issues found when analyzing ${what}.\n` : `${lines.join("\n")}\n`,
  );
  if (errors.length > 0) io.err(`Error: Analyzers found issues when analyzing ${what}.\n`);
  return errors.length > 0 ? 79 : 0;
}
