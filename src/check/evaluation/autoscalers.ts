/** Has an autoscaler come to rest, or is something wrong with it? */
import { findCondition } from "../../sim/api/objects/meta";
import type { HorizontalPodAutoscaler } from "../../sim/api/types";

/** What nobody but an adapter of somebody else could measure says nothing here. */
const MEASURED: ReadonlySet<string | undefined> = new Set(["Resource", "ContainerResource"]);

/** An autoscaler takes its time: until it rests, there are more copies than there will be. */
export function isStable({ spec, status }: HorizontalPodAutoscaler): boolean {
  if (spec.scaleTargetRef.apiVersion !== "apps/v1") return true;
  if (spec.metrics?.some(({ type }) => !MEASURED.has(type)) === true) return true;
  const { conditions, currentReplicas, desiredReplicas } = status;
  return (
    findCondition(conditions, "ScalingActive")?.status === "True" &&
    findCondition(conditions, "AbleToScale")?.reason !== "ScaleDownStabilized" &&
    currentReplicas === desiredReplicas
  );
}

/** What keeps it from its work for ever, in its own words. */
export function neverScales({ status }: HorizontalPodAutoscaler): string | undefined {
  const able = findCondition(status.conditions, "AbleToScale");
  if (able?.status === "False" && able.reason === "FailedGetScale") return able.message;
  const active = findCondition(status.conditions, "ScalingActive");
  const lacks = active?.status === "False" && active.message?.includes("missing request") === true;
  return lacks ? active.message : undefined;
}
