/** Maps machine names from course labs to this cluster's machines. */
import type { ShellIo } from "../../userland/shell/shell-io";

/** `controlplane`, `kube-control-plane`, `cluster1-node01`, `minikube-m02`, `kind-worker2` */
const LAB_NAME =
  /^(?:\w+-)*(?:kube)?(?<role>control-?plane|master|minikube|node|worker|agent|m)-?(?<number>\d*)$/;

/** A line for who has typed the name of a machine that is not there; "" if it is no name of a lab. */
export function labHint({ process, place }: ShellIo, name: string): string {
  const { role, number = "" } = LAB_NAME.exec(name)?.groups ?? {};
  const { hosts } = process.kernel.network;
  if (role === undefined || !place.typed || hosts.has(name)) return "";
  const kind = /^(?:node|worker|agent|m)$/.test(role) ? "worker" : "master";
  // The first of minikube's machines is its master, and k3d counts from 0.
  const index = Math.max(0, Number(number) - (role === "m" ? 2 : role === "agent" ? 0 : 1));
  const meant = [...hosts.values()].filter((host) => host.kind === kind)[index];
  return meant === undefined ? "" : `What courses call ${name} is ${meant.name} in this cluster.\n`;
}
