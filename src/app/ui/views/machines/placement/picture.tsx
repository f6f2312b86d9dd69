/** Chooses between the pictures of the nodes, of the claims and of the masters. */
import type { ReactNode } from "react";
import { preloadable } from "../../../core/components/preloadable";
import { useNavigation } from "../../../core/navigation/navigation";
import { Chains } from "./chains/chains";
import { Placement } from "./placement";
import { pictureOf } from "./query";

const Masters = preloadable(() => import("./masters/masters").then((m) => m.Masters));

export function Picture(props: { readonly isSmall?: boolean }): ReactNode {
  const picture = useNavigation(({ diagram }) => pictureOf(diagram.hiddenKinds));
  if (picture === "masters") return <Masters {...props} />;
  return picture === "chains" ? <Chains {...props} /> : <Placement {...props} />;
}
