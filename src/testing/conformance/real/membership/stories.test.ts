import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { ClusterHarness } from "../../../harness/cluster-harness";
import { Operator } from "../../../harness/operator";
import { MEMBERSHIP_STORIES, recordPath, runMembershipStory, type EtcdTarget } from "./stories";

const MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

function simulatedTarget(): EtcdTarget {
  const operator = new Operator(new ClusterHarness({ masters: 3, workers: 1, workload: "none" }));
  const run = (line: string): string => operator.type(line, 4000).screen.trim();
  const ssh = (member: number, line: string): string => run(`ssh master-${member} '${line}'`);
  run("source etcd.env");
  for (const member of [1, 2, 3]) ssh(member, `cp ${MANIFEST} /tmp`);
  return {
    peerUrl: (member) => `https://10.0.0.1${member}:2380`,
    etcdctl: (member, args) => run(`ETCDCTL_ENDPOINTS=https://10.0.0.1${member}:2379 etcdctl ${args}`),
    start(member, flags) {
      const added = flags.map((flag) => `\\n    - ${flag}`).join("");
      ssh(member, `sed "s#initial-cluster=.*#&${added}#" /tmp/etcd.yaml > ${MANIFEST}; sleep 20`);
    },
    stop: (member) => void ssh(member, `rm ${MANIFEST}; sleep 25`),
    wipe: (member) => void ssh(member, "rm -rf /var/lib/etcd/member"),
    settle: () => Promise.resolve(void run("sleep 9")),
    exit(member) {
      const id = ssh(member, "crictl ps -a --name etcd -q | head -1");
      const status = (field: string): string =>
        run(`ssh master-${member} crictl inspect ${id} | jq -r .status.${field}`);
      if (status("state") === "CONTAINER_RUNNING") return undefined;
      return { code: Number(status("exitCode")), log: ssh(member, `crictl logs ${id}`) };
    },
  };
}

it.each(Object.keys(MEMBERSHIP_STORIES))("%s matches the recording of a real etcd", async (name) => {
  // A deadline has this prefix if the server notices it before the client does.
  const recorded = readFileSync(recordPath(name), "utf8").replaceAll("rpc error: code = Unknown desc = ", "");
  expect(await runMembershipStory(simulatedTarget(), name)).toBe(recorded);
});
