/** Joins an existing cluster, fetching the member IDs from a peer. Models etcd: etcdserver/cluster_util.go. */
import type { Program } from "../../machine/kernel/process";
import { discoveryFailure, firstPeer, hasData } from "./bootstrap";
import type { EtcdOptions } from "./options";
import { etcd } from "./server";

/** `--initial-cluster-state=existing`. Without data, `--initial-cluster` must list exactly the current members. */
export function joiningEtcd(options: EtcdOptions): Program {
  return (process) => {
    if (hasData(process, options)) return etcd(options)(process);
    const members = firstPeer(process, options)?.state.memberList();
    if (members === undefined)
      return discoveryFailure(
        "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs",
      )(process);
    const invalid = (reason: string): Program => {
      const listed = members.map(({ id, ip }) => `&{ID:${id.toString(16)} PeerURLs:[https://${ip}:2380]}`);
      return discoveryFailure(`error validating peerURLs {Members:[${listed.join(" ")}]}: ${reason}`);
    };
    if (members.length !== options.members.length) return invalid("member count is unequal")(process);
    const self = members.find(({ ip }) => ip === process.ip);
    if (self === undefined || !members.every(({ ip }) => options.members.some((listed) => listed.ip === ip)))
      return invalid("PeerURLs: no match found for existing member")(process);
    return etcd({ ...options, id: self.id, members })(process);
  };
}
