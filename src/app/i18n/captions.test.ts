import { describe, expect, it } from "vitest";
import type { CaptionView } from "../../scene/model/captions";
import type { CaptionMessage } from "../../scene/narration/caption-messages";
import { formatCaption, formatCaptionLine, captionToString } from "./captions";
import { story as german } from "./de/story";
import { story as english } from "./en/story";
import { rootCauseText } from "./why";

describe("caption text", () => {
  it("names a single pod and counts several", () => {
    const placed = (pods: string[], nodes: string[]): string =>
      formatCaption({ key: "pods-placed", values: { pods, nodes } }).sentence;
    expect(placed(["web-a"], ["worker-1"])).toBe("The scheduler chose worker-1 for web-a.");
    expect(placed(["web-a", "web-b", "web-c"], ["worker-1", "worker-2", "worker-1"])).toBe(
      "The scheduler chose worker-1 and worker-2 for 3 pods.",
    );
  });

  it("sorts up to three nodes by number, and counts more", () => {
    const ready = (nodes: string[]): string =>
      formatCaption({ key: "pods-ready", values: { pods: nodes, nodes } }).sentence;
    expect(ready(["worker-10", "worker-2", "worker-1"])).toBe(
      "3 pods are ready on worker-1, worker-2 and worker-10.",
    );
    expect(ready(["a", "b", "c", "d", "a"])).toBe("5 pods are ready on 4 nodes.");
  });

  it.each([english, german])("abbreviates a list of 20 names in every caption (language %#)", (language) => {
    const many = Array.from({ length: 20 }, (_, i) => `item-${i}`);
    const lists = ["pods", "nodes", "hosts", "names", "claims", "processes", "policies", "settings"];
    const values = {
      ...Object.fromEntries(lists.map((name) => [name, many])),
      images: many.join(", "),
      wants: [1],
      message: "",
      error: "",
      target: "",
      fault: "etcd-full",
      component: "etcd",
      effect: "works",
      impact: "outage",
      exit: "lease",
      through: "node",
      change: "created",
      step: "join",
      line: "",
      state: "voter",
      problem: { key: "no-api", values: {} },
      manifest: { file: "app.yaml", fault: { type: "syntax" } },
      downHosts: many,
      holders: many,
      machines: many,
      components: many.map((name) => ({ host: name, name })),
    };
    const listing = Object.keys(language.captions).filter((key) =>
      // One set of values serves all keys.
      /item-(?:4|19)\b/.test(captionToString({ key, values } as unknown as CaptionView, language)),
    );
    expect(listing).toEqual([]);
  });

  it("sets the subject only if it has a name", () => {
    expect(formatCaption({ key: "power-lost", values: { host: "worker-2" } }).subject).toBe("worker-2");
    expect(formatCaption({ key: "pods-ready", values: { pods: ["a", "b"], nodes: ["n"] } }).subject).toBe("");
    expect(formatCaption({ key: "api-gone", values: {} }).subject).toBe("");
  });

  it("attributes automatic scaling to the autoscaler, not the user", () => {
    const scaled = { key: "deployment-scaled", values: { name: "web", want: 4, before: 1 } } as const;
    expect(captionToString(scaled)).toBe("You scaled web from 1 to 4 replicas.");
    const automatic = { ...scaled, compared: { by: "horizontal-pod-autoscaler-controller" } };
    expect(captionToString(automatic)).toBe("The autoscaler scaled web from 1 to 4 replicas.");
    expect(rootCauseText({ ...automatic, id: 1, at: 0 } as CaptionView, 60_000_000)).toMatch(
      /^Because the autoscaler scaled web to 4 replicas/,
    );
  });

  it("explains OOMKilled", () => {
    const values = { pod: "hog", host: "worker-1", reason: "OOMKilled", code: 137 };
    expect(formatCaption({ key: "container-died", values }).more).toBe("OOMKilled: it ran out of memory.");
  });

  it("names the pod that substitutes for a missing one", () => {
    const text = captionToString({
      key: "you-killed-container",
      values: { pod: "web-b" },
      insteadOf: [["web-a", "web-b"]],
    });
    expect(text).toBe(
      "You killed the container of web-b. web-a is not in this cluster; web-b is used instead.",
    );
  });

  it("formats the NotReady duration in minutes or seconds", () => {
    const evicted = (notReadyFor: number): string =>
      formatCaption({ key: "pods-evicted", values: { pods: ["a"], host: "n", seconds: 30, notReadyFor } })
        .sentence;
    expect(evicted(300)).toBe("n has been NotReady for 5 minutes: a is evicted.");
    expect(evicted(45)).toBe("n has been NotReady for 45 s: a is evicted.");
  });
});

describe("a caption's line", () => {
  const pods = ["web-a"];
  const crash = { pod: "web-a", host: "worker-1", code: 137 };
  const done = { names: ["web"], wants: [3] };
  const typed = { line: "kubectl get pods" };

  it.each<[CaptionMessage, string]>([
    [{ key: "refused", values: { status: 403, message: "exceeded quota" } }, "403: exceeded quota"],
    [{ key: "no-answer", values: { error: "connection refused" } }, "connection refused"],
    [{ key: "pods-unplaced", values: { pods, message: "3 Insufficient cpu." } }, "Insufficient cpu"],
    [{ key: "pods-rejected", values: { pods, host: "worker-1", reason: "OutOfcpu" } }, "OutOfcpu"],
    [{ key: "pods-waiting", values: { pods, reason: "Error", isCrashLoop: true } }, "CrashLoopBackOff"],
    [{ key: "pods-waiting", values: { pods, reason: "ErrImagePull", image: "web:9" } }, "ErrImagePull"],
    [
      { key: "pods-waiting", values: { pods, reason: "StartError", message: "no such file" } },
      "no such file",
    ],
    [{ key: "container-died", values: { ...crash, reason: "OOMKilled" } }, "OOMKilled"],
    [{ key: "container-died", values: { ...crash, reason: "Error", stop: "killed" } }, "SIGKILL"],
    [{ key: "drain-blocked", values: { host: "worker-1", name: "web", ready: 2, want: 4 } }, "4"],
    [
      { key: "users-fail", values: { error: "", cause: { key: "machine-down", name: "worker-1" } } },
      "worker-1",
    ],
    [{ key: "you-typed", values: { ...typed, noMajority: true } }, "etcd"],
    [{ key: "node-ready", values: { host: "worker-1", taint: "uninitialized" } }, "uninitialized"],
    [{ key: "deployment-image", values: { name: "web", images: "web:2", update: "on-delete" } }, "OnDelete"],
    [
      { key: "workload-deleting", values: { name: "web", finalizers: "example.com/keep" } },
      "example.com/keep",
    ],
    [{ key: "deployments-done", values: { ...done, lostRequests: { count: 7, hasHook: false } } }, "7"],
  ])("shows the cause of %j", (caption, cause) => {
    for (const language of [english, german])
      expect(formatCaptionLine(caption, language).more).toContain(cause);
  });

  it("leaves out a detail that only explains, unless an obstacle takes its place", () => {
    const created = { key: "pods-created", values: { pods, owner: "ReplicaSet" } } as const;
    expect(formatCaption(created).more).not.toBe("");
    expect(formatCaptionLine({ ...created, insteadOf: [["a", "b"]] }).more).toBe("");
    expect(formatCaptionLine({ ...created, obstacle: { cause: "down", name: "kube-scheduler" } }).more).toBe(
      "The scheduler is not running, so it cannot act on this yet.",
    );
  });
});
