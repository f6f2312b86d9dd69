/** Chooses between the picture of the nodes and that of the claims. */
import type { ReactNode } from "react";
import { useNavigation } from "../../../core/navigation/navigation";
import { Chains } from "./chains/chains";
import { Placement } from "./placement";

export function Picture(props: { readonly isSmall?: boolean }): ReactNode {
  const hidesNodes = useNavigation(({ diagram }) => diagram.hiddenKinds?.includes("nodes"));
  return hidesNodes ? <Chains {...props} /> : <Placement {...props} />;
}
