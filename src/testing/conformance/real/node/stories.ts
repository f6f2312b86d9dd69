/** The list of all node stories. The stories in this file affect the whole node, so they run sequentially. */
import { has, includeObjects, mark, note, timed, until } from "../stories/steps";
import type { Step, Stories, Suite } from "../stories/story-runner";
import { POD_STORIES } from "./pod-stories";
import { container, NODE, nodeStory, onNode, pod, service, UNTIL_TERM, untilReady } from "./steps";

const PORT = { name: "http", port: 80, targetPort: 8080 };
const PROBED_SERVER = container(`httpd -p 80 -h /tmp; ${UNTIL_TERM}`, {
  readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 8, periodSeconds: 5, timeoutSeconds: 4 },
});

const rules = (when: string): Step => [
  8,
  note(`iptables ${when}`, ({ target }) => target.onNode("iptables-save")),
];
const includeNode = includeObjects(new RegExp(`^${NODE}$`));

const WHOLE_NODE: Stories = {
  registration: [
    10,
    note("node", (play) => play.get(`/api/v1/nodes/${NODE}`)),
    note("events", (play) => play.get(`/api/v1/events?fieldSelector=involvedObject.name%3D${NODE}`)),
  ],
  iptables: [
    service("cluster-ip", { clusterIP: "10.96.0.50", ports: [PORT] }),
    service("node-port", {
      type: "NodePort",
      clusterIP: "10.96.0.51",
      ports: [{ ...PORT, nodePort: 30_080 }],
    }),
    rules("without endpoints"),
    ["one", "two"].map((name) => [pod(container(UNTIL_TERM), {}, name), untilReady(name)]),
    rules("with two endpoints"),
  ],
  "kubelet-restart": [
    [pod(container(UNTIL_TERM)), pod(PROBED_SERVER, {}, "probed"), untilReady(), untilReady("probed")],
    [includeNode, onNode("systemctl stop kubelet"), 5, onNode("systemctl start kubelet"), 45],
  ],
  "containerd-stopped": [
    [pod(container(UNTIL_TERM)), untilReady(), 4, includeNode, onNode("systemctl stop containerd"), mark],
    // The kubelet checks the runtime every 5 s, and its own status every 10 s.
    timed("the node is not ready", (play) => !has(play.one("nodes"), "Ready"), 15),
    // The outage lasts over a minute, so that a garbage collection falls into it.
    [35, onNode("systemctl start containerd")],
    [until("the node is ready", (play) => has(play.one("nodes"), "Ready")), untilReady(), 10],
  ],
};

export const NODE_STORY_NAMES = Object.keys({ ...WHOLE_NODE, ...POD_STORIES });

/** Each suite gets a fresh node. */
export function nodeSuitesOf(names: readonly string[]): Suite[] {
  const suiteOf = (stories: Stories, atOnce: number): Suite[] => {
    const chosen = Object.entries(stories).filter(([name]) => names.includes(name));
    const wrapped = Object.fromEntries(chosen.map(([name, steps]) => [name, [nodeStory(steps)]]));
    return chosen.length > 0 ? [{ layout: { workers: 1, hasGuest: true }, stories: wrapped, atOnce }] : [];
  };
  return [...suiteOf(WHOLE_NODE, 1), ...suiteOf(POD_STORIES, 2)];
}
