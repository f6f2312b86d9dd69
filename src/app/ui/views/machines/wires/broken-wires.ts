/** Decides which wires are drawn as broken. */
import type { Problem } from "../../../../../scene/model/problems";
import type { PodView, Scene } from "../../../../worker/protocol/protocol";
import { isEndpointOff } from "../cards/hosted-parts";
import type { Wire } from "./wire-paths";

const isDown = (pod: PodView | undefined): boolean =>
  pod?.unresponsive === true || pod?.actual === "none" || pod?.actual === "exited";

/** True if all requests pass the working pod of an Ingress or Gateway, and fail behind it, at an unknown address. */
function failsBehindProxy({ traffic, pods }: Scene): boolean {
  const { site, isDown: allFail, cause, failingIps = [] } = traffic;
  if (site === "" || !allFail || cause) return false;
  return Object.values(pods).some(({ ip, system }) => !system && ip !== "" && failingIps.includes(ip));
}

/** True if the wire is one of the broken links, even if nobody sends a request along it. */
export const isBrokenLink = (
  { kind, source, target, pods }: Wire,
  links: readonly Problem[],
  scene: Pick<Scene, "pods">,
): boolean =>
  links.some(({ key, link, subject }) => {
    if (key === "no-controller" && kind === "users" && subject.id === target) return true;
    if (subject.kind !== "service" || subject.id !== source) return false;
    if (pods) return pods.some((uid) => scene.pods[uid]?.workload === link?.to);
    return kind === "users" && (key === "no-controller" || link?.to === `Service/${target}`);
  });

export function isWireBroken({ kind, source, target, parts, pods }: Wire, scene: Scene): boolean {
  const { failingIps = [], isDown: allFail = false, service } = scene.traffic;
  // The line to a failing pod remains until the pod is removed from the ready endpoints.
  const fails = (pod: PodView | undefined): boolean =>
    isDown(pod) || (source === service && failingIps.includes(pod?.ip ?? ""));
  if (pods)
    return pods.some((uid) => fails(scene.pods[uid])) || (source === service && failsBehindProxy(scene));
  if (kind === "users") return allFail && (source === "users" || target === service);
  if (kind === "api" && target === "workstation" && isEndpointOff(scene)) return true;
  const isOff = (id: string): boolean => scene.hosts[id]?.powered === false;
  if (kind === "api") return [source, target].some(isOff);
  // A piece of etcd's wire works while any two members talk through it.
  const cuts = Object.values(scene.links).filter(({ cutAB, cutBA }) => cutAB || cutBA);
  return (parts ?? []).every(
    (pair) => pair.some(isOff) || cuts.some(({ a, b }) => pair.includes(a) && pair.includes(b)),
  );
}
