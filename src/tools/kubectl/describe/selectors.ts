import { compileLabelSelector } from "../../../kubernetes/api/requests/selector";
import type { LabelSelector } from "../../../kubernetes/api/types";

/** Formats a selector, or returns `<none>` if it is empty or unset (`metav1.FormatLabelSelector`). */
export function selectorText(selector: LabelSelector | undefined): string {
  if (selector === undefined) return "<none>";
  const text = compileLabelSelector(selector).toString();
  return text === "" ? "<none>" : text;
}
