import { useMemo } from "react";
import { useInstance } from "../../loops/use-instance";
import { useTruth } from "../../shared/use-scene";
import { isStopped } from "../cards/process-attributes";
import type { StageLayout } from "../layout/layout";
import { cloudWire, controlWires, type Wire } from "./wire-paths";

/** The master whose cloud controller calls the provider, if there is one. */
export function useCloudLeader(): string | undefined {
  const truth = useTruth();
  const process = useInstance("cloud-controller-manager");
  return process?.role === "leading" && !(truth && isStopped(process)) ? process.host : undefined;
}

export function useControlWires(layout: StageLayout): readonly Wire[] {
  const leader = useCloudLeader();
  return useMemo(() => {
    const cloud = leader === undefined ? undefined : cloudWire(layout, leader);
    return [...controlWires(layout), ...(cloud ? [cloud] : [])];
  }, [layout, leader]);
}
