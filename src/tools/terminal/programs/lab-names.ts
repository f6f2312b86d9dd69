/** Maps machine names from course labs to this cluster's machines. */
import type { ShellIo } from "../../../machine/userland/shell/shell-io";

/** Matches names such as `controlplane`, `kube-control-plane`, `cluster1-node01`, `minikube-m02` and `kind-worker2`. */
const LAB_NAME =
  /^(?:\w+-)*(?:kube)?(?<role>control-?plane|master|minikube|node|worker|agent|m)-?(?<number>\d*)$/;

/** Suggests the equivalent machine for a well-known lab hostname. Returns "" for other names. */
export function labHint({ process, place }: ShellIo, name: string): string {
  const { role, number = "" } = LAB_NAME.exec(name)?.groups ?? {};
  const { hosts } = process.kernel.network;
  if (role === undefined || !place.typed || hosts.has(name)) return "";
  const kind = /^(?:node|worker|agent|m)$/.test(role) ? "worker" : "master";
  // minikube numbers its workers from 2, and k3d from 0.
  const index = Math.max(0, Number(number) - (role === "m" ? 2 : role === "agent" ? 0 : 1));
  const equivalent = [...hosts.values()].filter((host) => host.kind === kind)[index];
  return equivalent === undefined
    ? ""
    : `The machine that courses call ${name} is ${equivalent.name} in this cluster.\n`;
}
