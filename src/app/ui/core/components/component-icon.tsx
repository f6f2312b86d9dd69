/** One icon for each component, the same in every view. */
import {
  ArrowLeftRight,
  CircleCheck,
  Cloud,
  Container,
  Database,
  Gauge,
  HeartPulse,
  List,
  MapPin,
  Network,
  RefreshCw,
  Split,
  User,
  Users,
} from "lucide-react";
import type { LucideIcon } from "lucide-react";
import { createElement, type ReactNode } from "react";

/** By process name, and by a term for what is not a process. */
const ICONS: ReadonlyMap<string, LucideIcon> = new Map([
  ["etcd", Database],
  ["kube-apiserver", ArrowLeftRight],
  ["kube-scheduler", MapPin],
  ["kube-controller-manager", RefreshCw],
  ["cloud-controller-manager", Cloud],
  ["kubelet", HeartPulse],
  ["kube-proxy", Split],
  ["containerd", Container],
  ["cloud", Cloud],
  ["kubectl", User],
  ["users", Users],
  ["service", Network],
  ["rules", List],
  ["probe", CircleCheck],
  ["autoscaler", Gauge],
]);

/** As large as the text around it. Renders nothing for a name without an icon. */
export function ComponentIcon({ name }: { readonly name: string }): ReactNode {
  const icon = ICONS.get(name);
  return (
    icon && createElement(icon, { "aria-hidden": true, className: "component-icon flex-none", size: "1em" })
  );
}

/** The icon in a line of text, before the component's name. */
export const InlineIcon = ({ name }: { readonly name: string }): ReactNode => (
  <i className="mr-[0.3em] inline-block align-[-0.14em] empty:hidden">
    <ComponentIcon name={name} />
  </i>
);
