/** Makes numeric fields of an object clickable, to open "What if" with other values. */
import { KNOBS } from "../../futures/experiment";
import { workloadsWith } from "../../futures/knobs";
import { askWhatIf } from "../actions/what-if";
import { followsClass } from "../store/classes";
import { currentScene } from "../store/cluster-store";
import type { Entity } from "../store/entity-mark";

/** Click handlers by API field name. */
export type Asks = Readonly<Record<string, () => void>>;

export function asksOf({ kind, id }: Entity): Asks {
  const scene = currentScene();
  const workload = kind === "pod" ? scene?.pods[id]?.workload : id;
  if (scene === null || workload === undefined || followsClass()) return {};
  const asked = KNOBS.filter((knob) => workloadsWith(knob, scene.workloads).includes(workload));
  return Object.fromEntries(asked.map((knob) => [knob, () => askWhatIf(knob, workload)]));
}
