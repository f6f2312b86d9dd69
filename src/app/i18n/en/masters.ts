/** English captions for adding and removing masters. */
import type { MasterMessages } from "../../../scene/narration/caption-messages";
import type { MasterStep } from "../../../shared/contracts/masters";
import { majorityOf } from "../../../shared/kubernetes/quorum";
import { shortCommand } from "../short-command";
import { plural } from "./plural";

export type MasterCaptions = {
  readonly [K in keyof MasterMessages]: (values: MasterMessages[K]) => string | readonly [string, string];
};

const STEPS: Readonly<Record<MasterStep, (host: string, joins: boolean) => string>> = {
  "create-machine": (host) => `A new machine, ${host}, boots.`,
  "upload-certs": () => "kubeadm uploads the cluster’s certificates to a Secret.",
  "create-token": (host) => `kubeadm creates a token that lets ${host} join.`,
  join: (host) => `kubeadm starts joining ${host} to the control plane.`,
  "update-load-balancer": (host, joins) =>
    `${host} is ${joins ? "added to" : "removed from"} the API load balancer.`,
  drain: (host) => `kubectl drains ${host}.`,
  "list-members": (host) => `etcdctl looks up the member ID of ${host}.`,
  "remove-member": (host) => `etcdctl asks etcd to remove the member ${host}.`,
  reset: (host) => `kubeadm stops the components of ${host} and deletes their data.`,
  "delete-machine": (host) => `The machine ${host} is deleted.`,
  "delete-node": (host) => `kubectl deletes the Node object of ${host}.`,
  uncordon: (host) => `kubectl uncordons ${host}.`,
};

function quorumText(members: number): string {
  const needed = majorityOf(members);
  const tolerated = members === needed ? "no failure" : plural(members - needed, "failure");
  return `${plural(members, "member")}, ${needed} needed: etcd tolerates ${tolerated}.`;
}

export const masterCaptions: MasterCaptions = {
  "you-added-master": () => "You started adding a master.",
  "you-removed-master": ({ host }) => `You started removing ${host}.`,
  "you-replaced-master": ({ host }) => `You started replacing ${host}.`,
  "master-step": ({ operation, host, step, line, isRollback, lacksMember }) => {
    if (lacksMember)
      return [
        `${host} cannot join while a member of etcd is down.`,
        "kubeadm retries for about four minutes. Start that member to end the wait.",
      ];
    const sentence =
      (isRollback ? "Rolling back: " : "") + STEPS[step](host, operation === "add" && !isRollback);
    return line === "" ? sentence : [sentence, shortCommand(line)];
  },
  "master-step-failed": ({ error, line }) => [`The command failed with “${error}”`, shortCommand(line)],
  "master-procedure": ({ operation, host, outcome, error, lacksQuorum }) => {
    const verb = operation === "add" ? "added" : "removed";
    if (outcome === "cancelled") return `${host} is not ${verb}, because the previous change failed.`;
    if (lacksQuorum)
      return [
        `${host} could not be ${verb}, because etcd has no quorum.`,
        "A change of members needs a majority of them.",
      ];
    if (outcome === "failed") return [`${host} could not be ${verb}.`, error];
    return operation === "add" ? `${host} has joined the control plane.` : `${host} has left the cluster.`;
  },
  "etcd-membership": ({ host, state, members }) => {
    switch (state) {
      case "learner":
        return [
          `etcd adds ${host} as a learner, which copies the log.`,
          "A learner has no vote, so the quorum stays the same.",
        ];
      case "in-sync":
        return [
          `The learner ${host} has caught up with the leader’s log.`,
          "It can now be promoted to a voting member.",
        ];
      case "voter":
        return [`${host} is now a voting member of etcd.`, quorumText(members)];
      case "removed":
        return [`${host} is no longer a member of etcd.`, quorumText(members)];
    }
  },
};
