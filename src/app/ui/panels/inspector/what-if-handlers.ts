/** Makes numeric fields of an object clickable, to open "What if" with other values. */
import { KNOBS } from "../../../../engine/scenarios/experiment";
import { workloadsWith } from "../../../../engine/scenarios/knobs";
import { openWhatIf } from "../../core/actions/what-if";
import { followsClass } from "../../core/session/classes";
import { currentScene } from "../../core/scene/cluster-store";
import type { Entity } from "../../core/navigation/entity-mark";

/** Click handlers by API field name. */
export type WhatIfHandlers = Readonly<Record<string, () => void>>;

export function whatIfHandlersOf({ kind, id }: Entity): WhatIfHandlers {
  const scene = currentScene();
  const workload = kind === "pod" ? scene?.pods[id]?.workload : id;
  if (scene === null || workload === undefined || followsClass()) return {};
  const knobs = KNOBS.filter((knob) => workloadsWith(knob, scene.workloads).includes(workload));
  return Object.fromEntries(knobs.map((knob) => [knob, () => openWhatIf(knob, workload)]));
}
