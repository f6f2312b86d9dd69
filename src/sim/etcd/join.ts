/** A member that joins learns all ids from a peer. Models etcd: etcdserver/cluster_util.go. */
import type { Program } from "../kernel/process";
import { EtcdClient } from "./client";
import { MEMBER_CERTIFICATE } from "./client/identity";
import { DATA_DIR, type EtcdOptions } from "./options";
import { etcd } from "./server";
import { dataFiles } from "./wal";

/** Keeps the ids of `options` if the member has data already, or no peer lists it. */
export function joiningEtcd(options: EtcdOptions): Program {
  return function* join(process) {
    const hasData = process.host.disk.log(dataFiles(options.dataDir ?? DATA_DIR).wal)?.records.length;
    const peers = hasData ? [] : options.members.filter(({ id }) => id !== options.id);
    for (const peer of peers) {
      const client = new EtcdClient(process, peer.ip, { identity: MEMBER_CERTIFICATE });
      // The cluster may have no quorum until this member runs.
      const list = yield* client.memberList({}, true);
      const members = list.ok ? list.value.members : [];
      const self = members.find(({ ip }) => ip === process.ip);
      if (self !== undefined) return yield* etcd({ ...options, id: self.id, members })(process);
    }
    return yield* etcd(options)(process);
  };
}
