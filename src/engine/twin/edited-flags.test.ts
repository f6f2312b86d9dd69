import { strToU8 } from "fflate";
import { expect, it } from "vitest";
import { Cluster } from "../../cluster/cluster";
import { readSession } from "../../cluster/history/read-session";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { readTwin } from "./read-twin";

const NODE = `apiVersion: v1
kind: Node
metadata: { name: metal, labels: { node-role.kubernetes.io/control-plane: "" } }`;

it("applies and checks flags that are added to a twin's control plane", async () => {
  const files = [{ path: "node.yaml", bytes: () => strToU8(NODE) }];
  const session = readSession(JSON.stringify(await readTwin(files, "metal")));
  if (!session.ok) throw new Error(session.error);
  const twin = new Cluster(session.value.config);
  twin.boot();
  const addFlag = (component: string, flag: string): string =>
    `ssh metal 'sed -i "s#^    - ${component}\\$#&\\n    - --${flag}#" /etc/kubernetes/manifests/${component}.yaml'`;
  const typed = new PageTerminal(twin, "test").type(
    [
      addFlag("kube-apiserver", "default-unreachable-toleration-seconds=17"),
      addFlag("kube-scheduler", "wrong"),
      "sleep 120; kubectl run p --image=nginx -o yaml; kubectl logs -n kube-system kube-scheduler-metal",
    ].join("; "),
  );
  typed.finish(200);
  expect(typed.screen).toContain("tolerationSeconds: 17");
  expect(typed.screen).toContain("unknown flag: --wrong");
});
