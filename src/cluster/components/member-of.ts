import { EtcdView } from "../../kubernetes/etcd/view";
import type { Host } from "../../machine/kernel/host";

/** Returns the view of a host's etcd member, or undefined if none is running. For read models only. */
export function memberOf(host: Host): EtcdView | undefined {
  const view = host.processes.get("etcd")?.view;
  return view instanceof EtcdView ? view : undefined;
}
