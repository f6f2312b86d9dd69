import { describe, expect, it } from "vitest";
import type { Pod } from "../../kubernetes/api/types";
import type { ActualContainer, ActualPodState } from "../actual";
import { actualOf, orphanView, podView } from "./pod-view";

type Draft = { spec?: object; status?: object; metadata?: object };

function pod({ spec, status, metadata }: Draft = {}): Pod {
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name: "web-6d9c5b7f4-x7k2p",
      namespace: "default",
      uid: "u",
      resourceVersion: "1",
      creationTimestamp: "",
      labels: { "pod-template-hash": "6d9c5b7f4" },
      ...metadata,
    },
    spec: {
      nodeName: "worker-1",
      containers: [{ name: "c", image: "i", ports: [{ containerPort: 80 }] }],
      ...spec,
    },
    status: {
      phase: "Running",
      conditions: [{ type: "Ready", status: "True" }],
      containerStatuses: [
        { name: "c", ready: true, restartCount: 0, image: "i", imageID: "", state: { running: {} } },
      ],
      ...status,
    },
  } as Pod;
}

function actual(...containers: Partial<ActualContainer>[]): ActualPodState {
  return {
    uid: "u",
    namespace: "default",
    name: "web",
    ip: "10.244.1.2",
    hostNetwork: false,
    containers: containers.map((c) => ({
      name: "c",
      image: "i",
      alive: true,
      exited: false,
      standsIn: false,
      onlyTcp: false,
      ports: [80],
      hangs: false,
      ...c,
    })),
  };
}

const place = { workload: "Deployment/default/web", slot: 2, timers: [], why: "" };
const waiting = (reason: string) => ({
  containerStatuses: [
    { name: "c", ready: false, restartCount: 3, image: "i", imageID: "", state: { waiting: { reason } } },
  ],
  conditions: [{ type: "Ready", status: "False" }],
});

describe("podView", () => {
  it.each([
    ["ready", pod(), actual({}), "ready", "ready"],
    ["reported as Ready, but not running", pod(), undefined, "ready", "believed"],
    [
      "not ready",
      pod({ status: { conditions: [{ type: "Ready", status: "False" }] } }),
      actual({}),
      "not-ready",
      "not-ready",
    ],
    [
      "unscheduled",
      pod({ spec: { nodeName: undefined }, status: { phase: "Pending" } }),
      undefined,
      "pending",
      "pending",
    ],
    [
      "being created",
      pod({ status: { phase: "Pending", ...waiting("ContainerCreating") } }),
      actual(),
      "creating",
      "creating",
    ],
    [
      "in a crash loop",
      pod({ status: waiting("CrashLoopBackOff") }),
      actual({ alive: false, exited: true }),
      "crash",
      "crash",
    ],
    [
      "in ImagePullBackOff",
      pod({ status: { phase: "Pending", ...waiting("ImagePullBackOff") } }),
      actual(),
      "crash",
      "no-image",
    ],
    [
      "without its ConfigMap",
      pod({ status: { phase: "Pending", ...waiting("CreateContainerConfigError") } }),
      actual(),
      "crash",
      "cannot-start",
    ],
    ["failed", pod({ status: { phase: "Failed" } }), undefined, "crash", "failed"],
    ["succeeded", pod({ status: { phase: "Succeeded" } }), undefined, "succeeded", "succeeded"],
    [
      "terminating",
      pod({ metadata: { deletionTimestamp: "2026-01-01T00:00:30Z" } }),
      actual({}),
      "terminating",
      "terminating",
    ],
  ] as const)("derives the look and label of a pod: %s", (_what, object, state, look, word) => {
    const view = podView(object, state, place);
    expect([view.look, view.word]).toEqual([look, word]);
  });

  it("shows a pod that is missing from etcd as an orphan", () => {
    expect(orphanView(actual({}), "worker-1", 0)).toMatchObject({
      recorded: false,
      look: "unknown",
      word: "orphan",
      actual: "ready",
    });
  });
});

describe("actualOf", () => {
  it.each([
    [undefined, "none"],
    [actual(), "starting"],
    [actual({ alive: false, exited: true }), "exited"],
    [actual({ alive: false }), "starting"],
    [actual({ ports: [] }), "running"],
    [actual({}), "ready"],
  ] as const)("derives a pod's actual state from its containers (case %#)", (state, expected) =>
    expect(actualOf(state, pod())).toBe(expected),
  );
});

it("does not count a frozen container as ready, although its port is open", () => {
  expect(actualOf(actual({}), pod())).toBe("ready");
  expect(actualOf(actual({ hangs: true }), pod())).toBe("running");
});

it("does not count a pod as ready while only its init container runs", () => {
  const initializing = pod({ spec: { initContainers: [{ name: "init", image: "i" }] } });
  expect(actualOf(actual({ name: "init", ports: [] }), initializing)).toBe("running");
});

it.each([
  ["registry.local:5000/web:1.0", "1.0"],
  ["nginx", "latest"],
  [`nginx@sha256:${"ab".repeat(32)}`, "@ababa"],
  [`nginx:1.27@sha256:${"ab".repeat(32)}`, "1.27"],
  ["Not An Image", undefined],
])("gives a pod whose first image is %s the tag %s", (image, tag) => {
  const containers = [image, "sidecar:9"].map((one) => ({ name: one, image: one }));
  const place = { workload: "", slot: 0, timers: [], why: "" };
  expect(podView(pod({ spec: { containers } }), undefined, place).tag).toBe(tag);
});
