import { describe, expect, it } from "vitest";
import type { HorizontalPodAutoscaler, HorizontalPodAutoscalerV1 } from "../types";
import { horizontalPodAutoscalersV1 } from "./horizontal-pod-autoscaler-v1";

const { toHub, fromHub } = horizontalPodAutoscalersV1.conversion!;
const PREFIX = "autoscaling.alpha.kubernetes.io/";
const scaleTargetRef = { apiVersion: "apps/v1", kind: "Deployment", name: "shop" };

function old(notes: object, spec: object = {}): HorizontalPodAutoscalerV1 {
  const annotations = Object.fromEntries(
    Object.entries(notes).map(([name, value]) => [PREFIX + name, JSON.stringify(value)]),
  );
  return {
    apiVersion: "autoscaling/v1",
    kind: "HorizontalPodAutoscaler",
    metadata: { name: "shop", annotations },
    spec: { maxReplicas: 5, scaleTargetRef, ...spec },
    status: { currentReplicas: 1, desiredReplicas: 1 },
  } as unknown as HorizontalPodAutoscalerV1;
}

function current(notes: object, spec?: object): HorizontalPodAutoscaler {
  return toHub(old(notes, spec)) as HorizontalPodAutoscaler;
}

describe("an autoscaling/v1 HPA", () => {
  it("stores additional metrics in an annotation, in v1 format", () => {
    const memory = { type: "Resource", resource: { name: "memory", targetAverageUtilization: 60 } };
    const waiting = { type: "Pods", pods: { metricName: "waiting", targetAverageValue: "10" } };
    const queue = {
      type: "External",
      external: { metricName: "queue", metricSelector: { matchLabels: { a: "b" } }, targetValue: "30" },
    };
    const hub = current({ metrics: [memory, waiting, queue] }, { targetCPUUtilizationPercentage: 70 });
    expect(hub.metadata.annotations).toBeUndefined();
    expect(hub.spec.metrics).toEqual([
      {
        type: "Resource",
        resource: { name: "memory", target: { type: "Utilization", averageUtilization: 60 } },
      },
      {
        type: "Pods",
        pods: { metric: { name: "waiting" }, target: { type: "AverageValue", averageValue: "10" } },
      },
      {
        type: "External",
        external: {
          metric: { name: "queue", selector: { matchLabels: { a: "b" } } },
          target: { type: "Value", value: "30" },
        },
      },
      {
        type: "Resource",
        resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 70 } },
      },
    ]);
  });

  it("stores current metrics and behavior in annotations, the latter with Go field names", () => {
    const cpu = { name: "cpu", currentAverageUtilization: 5, currentAverageValue: "5m" };
    const hub = current({
      "current-metrics": [{ type: "Resource", resource: cpu }],
      behavior: { ScaleDown: { StabilizationWindowSeconds: 60 }, ScaleUp: null },
    });
    expect(hub.status.currentMetrics).toEqual([
      { type: "Resource", resource: { name: "cpu", current: { averageUtilization: 5, averageValue: "5m" } } },
    ]);
    expect(hub.spec.behavior).toEqual({ scaleDown: { stabilizationWindowSeconds: 60 } });
  });

  it.each([{}, "x", 5, [5], [{ type: 5 }], [{ resource: { targetAverageUtilization: "much" } }]])(
    "ignores malformed annotations: %j",
    (metrics) => {
      expect(current({ metrics, behavior: [1], conditions: metrics }).spec.metrics ?? []).toEqual([]);
    },
  );

  it("round-trips through v2", () => {
    const metrics = [
      { type: "Resource", resource: { name: "memory", targetAverageUtilization: 60 } },
      { type: "Pods", pods: { metricName: "waiting", targetAverageValue: "10" } },
      {
        type: "Object",
        object: { target: { kind: "Service", name: "web" }, metricName: "hits", targetValue: "5" },
      },
      {
        type: "Object",
        object: {
          target: { kind: "Service", name: "web" },
          metricName: "errors",
          targetValue: "0",
          averageValue: "2",
        },
      },
    ];
    const saved = old({ metrics }, { targetCPUUtilizationPercentage: 70 });
    expect(fromHub(toHub(saved))).toEqual(saved);
  });
});
