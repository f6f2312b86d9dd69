/** Stories that kill or freeze the leading scheduler and controller-manager. */
import { at, listIn, textIn } from "../../../../shared/data/record";
import type { Step, Stories } from "./story-runner";
import { mark, note, ready, timed } from "./steps";
import type { Manager } from "../target";

const LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";

function takeOver(manager: Manager): Step[] {
  const path = `${LEASES}/${manager}`;
  const kill = note("the lease", async (play) => {
    const read = async (field: string): Promise<string> => String(at(await play.get(path), `spec.${field}`));
    const [holder, before] = [await read("holderIdentity"), Number(await read("leaseTransitions"))];
    play.target.killLeader(manager, holder);
    // Candidates poll every 2 to 4.4 s, and need two polls: one to see the last renewal, one to see it expire.
    await play.run([mark, timed("another leads", async () => (await read("holderIdentity")) !== holder, 4)]);
    return {
      seconds: await read("leaseDurationSeconds"),
      transitions: Number(await read("leaseTransitions")) - before,
    };
  });
  const events = note("its Events", async (play) => {
    const list = await play.get(
      `/api/v1/namespaces/kube-system/events?fieldSelector=involvedObject.name=${manager}`,
    );
    const last = listIn(at(list, "items")).at(-1);
    const fields = ["involvedObject.kind", "type", "reason", "source.component", "message"];
    return fields.map((field) => String(at(last, field)).replace(/^\S+_\S+/, "IDENTITY")).join(" ");
  });
  return [kill, 6, kill, 6, kill, 2, events];
}

/** Freezes the leader, which stalls its work until failover. Once resumed, it finds that it has lost the lease. */
function resumeAfterLeaseExpiry(manager: Manager): Step {
  return async (play) => {
    const holder = async (): Promise<string> =>
      String(at(await play.get(`${LEASES}/${manager}`), "spec.holderIdentity"));
    const first = await holder();
    const frozen = play.target.freezeLeader(manager, first);
    await play.run([
      mark,
      "create deployment web --image=nginx:1.27",
      4,
      note("pods meanwhile", () =>
        play
          .all("pods")
          .map((pod) => textIn(at(pod, "spec"), "nodeName") || "unbound")
          .join(),
      ),
      timed("another leads", async () => (await holder()) !== first, 4),
      ready(1),
    ]);
    const second = await holder();
    frozen.resume();
    await play.run([mark, timed("it ends", () => frozen.exitCode() !== undefined, 2, 30)]);
    play.note("afterwards", { exitCode: frozen.exitCode(), sameHolder: (await holder()) === second });
  };
}

export const FROZEN_LEADERS: Stories = {
  "frozen-scheduler": [resumeAfterLeaseExpiry("kube-scheduler")],
  "frozen-manager": [resumeAfterLeaseExpiry("kube-controller-manager")],
};

export const LEADERS: Stories = {
  "leader-scheduler": takeOver("kube-scheduler"),
  "leader-manager": takeOver("kube-controller-manager"),
};
