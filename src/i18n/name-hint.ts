/** Markdown hint for a user who typed a pod name that does not exist in the namespace. */
import type { PodSuggestion } from "../shared/kubernetes/pod-suggestion";
import { text } from "./text";

export function formatNameHint(hint: PodSuggestion): string {
  const { short, keeper: owner, namespace } = text.meant;
  switch (hint.key) {
    case "short":
      return short(hint.wanted);
    case "keeper":
      return owner(hint.is, hint.wanted);
    case "namespace":
      return namespace(hint.name, hint.is, hint.wanted);
  }
}
