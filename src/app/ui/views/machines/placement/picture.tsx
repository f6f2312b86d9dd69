/** Chooses between the pictures of the nodes, of the claims and of the masters. */
import type { ReactNode } from "react";
import { preloadable } from "../../../core/components/preloadable";
import { useNavigation } from "../../../core/navigation/navigation";
import { Chains } from "./chains/chains";
import { Placement } from "./placement";

const Masters = preloadable(() => import("./masters/masters").then((m) => m.Masters));

export function Picture(props: { readonly isSmall?: boolean }): ReactNode {
  const hidesNodes = useNavigation(({ diagram }) => diagram.hiddenKinds?.includes("nodes"));
  const hidesWorkers = useNavigation(({ diagram }) => diagram.hiddenKinds?.includes("workers"));
  if (hidesWorkers) return <Masters {...props} />;
  return hidesNodes ? <Chains {...props} /> : <Placement {...props} />;
}
