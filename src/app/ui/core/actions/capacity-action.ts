import { text } from "../../../i18n/text";
import { toggleCapacity } from "../settings/capacity";
import type { Action } from "./types";

/** Keeps the workers' CPU and memory bars visible. */
export const capacityAction: Action = {
  id: "capacity",
  group: "view",
  label: () => text.placement.toggle,
  perform: toggleCapacity,
};
