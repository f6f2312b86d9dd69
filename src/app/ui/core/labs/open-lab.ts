import { closeLayer, openLayer } from "../navigation/navigation";

/** Opens a lab by its key, as `?lab=KEY&task=ID` does. Its code loads with its panel. */
export function openLab(key: string, task?: string): void {
  closeLayer("help", "course", "homework", "deck");
  openLayer({ name: "lab", key, task });
}
