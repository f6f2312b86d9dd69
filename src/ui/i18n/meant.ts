/** Markdown hint for a user who typed a pod name that does not exist in the namespace. */
import type { PodSuggestion } from "../../shared/meant-pod";
import { text } from "./text";

export function sayMeant(meant: PodSuggestion): string {
  const { short, keeper, namespace } = text.meant;
  switch (meant.key) {
    case "short":
      return short(meant.wanted);
    case "keeper":
      return keeper(meant.is, meant.wanted);
    case "namespace":
      return namespace(meant.name, meant.is, meant.wanted);
  }
}
