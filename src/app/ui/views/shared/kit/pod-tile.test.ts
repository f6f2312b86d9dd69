import { expect, it } from "vitest";
import type { PodView } from "../../../../worker/protocol/protocol";
import { podWordings } from "./pod-state";
import { stateWidth, tileOf, truncatePodName, type TileOptions } from "./pod-tile";
import type { Scene } from "../../../../../scene/model/scene";
import { isPodVisible } from "../pod-visibility";
import { assignWorkloadLetters } from "../workload-letters";
import { countdownText } from "./backoff";

it.each([
  ["web-x7k2p", 9, "web-x7k2p"],
  ["coredns-x7k2p", 11, "coredns-x7…"],
  ["coredns-x7k2p", 9, "coredns"],
  ["metrics-server-x7k2p", 9, "metrics-…"],
  ["postgres-cluster-2", 11, "postgres…-2"],
])("truncates %s to %i characters as %s", (name, letters, cut) =>
  expect(truncatePodName(name, letters)).toBe(cut),
);

it("can keep the suffix that tells a workload's pods apart", () =>
  expect(truncatePodName("nginx-minimal-x7k2p", 11, true)).toBe("nginx…x7k2p"));

const READY = {
  shortName: "web-x7k2p",
  namespace: "default",
  tag: "1.0",
  look: "ready",
  word: "ready",
  status: "Running",
  phase: "Running",
  actual: "ready",
  recorded: true,
  restarts: 0,
  timers: [],
} as unknown as PodView;
const CRASHING: PodView = {
  ...READY,
  look: "crash",
  word: "crash",
  status: "CrashLoopBackOff",
  actual: "exited",
  restarts: 3,
  timers: [{ name: "crash-loop back-off", container: "web", start: 0, end: 1 }],
};
const NO_IMAGE: PodView = {
  ...CRASHING,
  word: "no-image",
  status: "ImagePullBackOff",
  restarts: 0,
  timers: [{ name: "image pull back-off", container: "web", start: 0, end: 1 }],
};

/** The words of a tile, with a slash between two rows. */
const wordsOf = (pod: PodView, w: number, h: number, options: Partial<TileOptions> = {}): string =>
  tileOf(pod, { w, h }, { truth: true, sign: "", keepsSuffix: true, ...options })
    .rows.map((row) => row.flatMap(([kind, words]) => (kind === "icon" ? [] : words)).join(" "))
    .join(" / ");

it.each<[string, PodView, number, number, string]>([
  ["ready", READY, 6.2, 4.8, "1.0 / web-x7k2p"],
  ["ready", READY, 4.6, 2.35, "1.0 / x7k2p"],
  ["ready", READY, 6.2, 1.4, "web-x7k2p"],
  ["restarted", { ...READY, restarts: 2 }, 6.2, 4.8, "1.0 2 / web-x7k2p"],
  ["old", { ...READY, revision: "old" }, 6.2, 4.8, "1.0 old / web-x7k2p"],
  ["long-tagged", { ...READY, tag: "1.27.3-alpine3.20" }, 6.2, 4.8, "1.27.3-al… / web-x7k2p"],
  ["dead", { ...READY, actual: "none" }, 6.2, 4.8, "1.0 / web-x7k2p / not running"],
  ["dead", { ...READY, actual: "none" }, 6.2, 2.35, "1.0 x7k2p / not running"],
  ["crashing", CRASHING, 9.4, 4.8, "1.0 3 / web-x7k2p / CrashLoopBackOff / restart in"],
  ["crashing", CRASHING, 12.8, 2.35, "x7k2p 3 restart in / CrashLoopBackOff"],
  ["crashing", CRASHING, 9.4, 1.4, "CrashLoopBackOff"],
  ["crashing", CRASHING, 8.2, 3.4, "1.0 x7k2p 3 / CrashLoopBackOff / restart in"],
  ["crashing", CRASHING, 6.2, 4.8, "1.0 3 / web-x7k2p / Crashed"],
  ["pulling", NO_IMAGE, 9.4, 4.8, "1.0 / web-x7k2p / ImagePullBackOff / next pull in"],
])("fits a %s pod into a tile (%#)", (_, pod, w, h, words) => expect(wordsOf(pod, w, h)).toBe(words));

it.each([CRASHING, NO_IMAGE, { ...CRASHING, status: "Init:CreateContainerConfigError" }])(
  "has $status and its back-off whole in a tile of the width that it asks for",
  (pod) => expect(wordsOf(pod, stateWidth(pod, true), 2.35)).toMatch(new RegExp(` in / ${pod.status}$`)),
);

it("has a square's tag only whole, and after its workload's letter", () => {
  const square = (tag: string, sign = ""): string =>
    wordsOf({ ...READY, tag }, 2.4, 2.4, { isSquare: true, sign });
  expect([square("1.0"), square("latest"), square("1.0", "W")]).toEqual(["1.0", "", "W"]);
});

it.each([
  ["OOMKilled", "crash", "OOMKilled"],
  ["Completed", "exited", "Exited"],
  ["Running", "crash", "Crashed"],
] as const)("words an error with the status %s (%s) as %s", (status, word, expected) =>
  expect(podWordings({ ...CRASHING, status, word }, true)[0]).toBe(expected),
);

it("rounds the time left in a back-off up to whole seconds", () =>
  expect([-1, 0.2, 99, 305].map((seconds) => countdownText(seconds * 1e6))).toEqual([
    "0s",
    "1s",
    "99s",
    "5:05",
  ]));

it("gives each workload its initial, numbered if it is taken, and none to a sole workload", () => {
  const signs = (...names: string[]) => {
    const all = assignWorkloadLetters(names.map((name) => `Deployment/default/${name}`));
    return names.map((name) => all.get(`Deployment/default/${name}`));
  };
  expect(signs("web")).toEqual([undefined]);
  expect(signs("web", "worker", "orders")).toEqual(["W", "W2", "O"]);
  const namesakes = assignWorkloadLetters(["Pod/a/client", "Pod/b/client", "Pod/b/cache"]);
  expect([...namesakes.values()]).toEqual(["C", "C2", "C3"]);
  expect(new Set(signs(...Array.from({ length: 40 }, (_, at) => `app-${at}`))).size).toBe(40);
});

it.each([
  ["healthy", false, {}, 2, {}],
  ["on a dead node", false, { actual: "none" }, 1, {}],
  ["the last replica, on a dead node", true, { actual: "none" }, 0, {}],
  ["crashing", true, { look: "crash" }, 1, {}],
  ["narrated", true, { uid: "narrated" }, 2, {}],
  ["selected", true, {}, 2, { selected: "pod" }],
  ["in the selected workload", true, {}, 2, { selected: "dns" }],
  ["shown by the View menu", true, {}, 2, { showsAll: true }],
])("a system pod that is %s: visible is %s", (_, expected, state, reallyReady, options) => {
  const pod = { uid: "pod", namespace: "kube-system", workload: "dns", look: "ready", ...state } as PodView;
  const workloads = { dns: { id: "dns", want: 2, believedReady: 2, reallyReady } };
  const scene = { workloads, services: {}, beat: { about: ["narrated"] } } as unknown as Scene;
  expect(isPodVisible(pod, scene, { showsAll: false, selected: "", truth: true, ...options })).toBe(expected);
});

it.each([true, false])("shows the last system pod without power if another node has power: %s", (powered) => {
  const pod = { uid: "pod", namespace: "kube-system", workload: "dns", noPower: true } as PodView;
  const workloads = { dns: { id: "dns", want: 2, believedReady: 2, reallyReady: 0 } };
  const hosts = { a: { node: {}, powered: false }, b: { node: {}, powered }, users: { powered: true } };
  const scene = { workloads, hosts, services: {} } as unknown as Scene;
  expect(isPodVisible(pod, scene, { showsAll: false, selected: "", truth: true })).toBe(powered);
});
