/** The leading scheduler and controller-manager are killed. */
import { at, listIn } from "../../../shared/record";
import type { Step, Stories } from "./play";
import { mark, note, timed } from "./steps";
import type { Manager } from "../target";

function takeOver(manager: Manager): Step[] {
  const path = `/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${manager}`;
  const kill = note("the lease", async (play) => {
    const read = async (field: string): Promise<string> => String(at(await play.get(path), `spec.${field}`));
    const [holder, before] = [await read("holderIdentity"), Number(await read("leaseTransitions"))];
    play.target.killLeader(manager, holder);
    // Candidates ask every 2 to 4.4 s: once to see the last renewal, and once to see that it has run out.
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

export const LEADERS: Stories = {
  "leader-scheduler": takeOver("kube-scheduler"),
  "leader-manager": takeOver("kube-controller-manager"),
};
