import { SECOND } from "../../machine/kernel/time";
import { PageTerminal } from "./page-terminal";
import { ClusterHarness } from "./cluster-harness";

/** A small cluster whose components are reconfigured through the terminal, as a user would do it. */
export class TunedCluster {
  readonly world: ClusterHarness = new ClusterHarness({ masters: 1, workers: 2, workload: "none" });

  constructor() {
    this.world.run(40 * SECOND);
  }

  sh(line: string): string {
    const typed = new PageTerminal(this.world.cluster, "test").type(line);
    typed.finish(400);
    return typed.screen.trim();
  }

  /** Adds flags to a static pod's manifest and waits for its restart. */
  addFlags(component: string, ...flags: readonly string[]): void {
    const lines = flags.map((flag) => `\\n    - ${flag}`).join("");
    const script = `s#- --(leader-elect|allow-privileged)=true#&${lines}#`;
    this.sh(
      `ssh master-1 'sudo sed -E -i "${script}" /etc/kubernetes/manifests/${component}.yaml'; sleep 100`,
    );
  }
}
