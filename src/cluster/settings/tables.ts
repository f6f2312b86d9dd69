/** Looks up whether a component knows a flag, and whether its value is simulated. */
import { own } from "../../shared/data/own";
import { simulatedFlags, type ComponentName } from "../../shared/simulated-settings";
import { parseCidr } from "../../kubernetes/api/notation/cidr";
import { ON_BY_DEFAULT } from "../../kubernetes/apiserver/extras/plugin-names";
import type { FlagEntry } from "../components/component-flags";
import { API_SERVER_FLAGS } from "./api-server-flags";
import { CLOUD_CONTROLLER_MANAGER_FLAGS } from "./cloud-controller-manager-flags";
import { CONTROLLER_MANAGER_FLAGS } from "./controller-manager-flags";
import { ETCD_FLAGS } from "./etcd-flags";
import { KUBELET_FLAGS } from "./kubelet-flags";
import { SCHEDULER_FLAGS } from "./scheduler-flags";

const KNOWN_FLAGS: Readonly<Record<ComponentName, string>> = {
  "kube-apiserver": API_SERVER_FLAGS,
  "kube-controller-manager": CONTROLLER_MANAGER_FLAGS,
  "kube-scheduler": SCHEDULER_FLAGS,
  "cloud-controller-manager": CLOUD_CONTROLLER_MANAGER_FLAGS,
  etcd: ETCD_FLAGS,
  kubelet: KUBELET_FLAGS,
};

export const flagsOf = (component: string): readonly string[] | undefined =>
  own(KNOWN_FLAGS, component)?.trim().split(/\s+/);

/** All components except etcd accept underscores for dashes. */
export const isFlag = (component: ComponentName, name: string): boolean =>
  flagsOf(component)?.includes(component === "etcd" ? name : name.replaceAll("_", "-")) === true;

/** True if a list item only restates the default. */
function isDefault(name: string, item: string): boolean {
  if (name === "enable-admission-plugins") return ON_BY_DEFAULT.includes(item);
  if (name === "disable-admission-plugins") return !ON_BY_DEFAULT.includes(item);
  return name === "authorization-mode" && ["Node", "RBAC"].includes(item);
}

/** Returns the unsimulated parts of a flag: either the whole flag or individual list items. */
export function unsimulatedParts(component: ComponentName, [name, value]: FlagEntry): readonly string[] {
  const table = simulatedFlags(component);
  if (!table.has(name)) return [`--${name}`];
  if (name === "cluster-cidr" || name === "service-cluster-ip-range")
    return parseCidr(value) === undefined ? [`--${name}=${value}`] : [];
  const isUnsimulated = (item: string): boolean =>
    name === "runtime-config"
      ? /alpha|beta|^api\/all/.test(item) && !/=[0f]/i.test(item)
      : table.get(name)?.includes(item) === false && !isDefault(name, item);
  return (value.match(/[^,\s]+/g) ?? []).filter(isUnsimulated).map((item) => `--${name}=${item}`);
}
