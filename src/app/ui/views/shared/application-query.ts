/** The queries of the Application view, and of the users' responses in other pictures. */
import type { ApplicationQuery } from "../../../../scene/application/types";
import type { ViewState } from "../../../../shared/contracts/views";
import type { RequestOf, Scene } from "../../../worker/protocol/protocol";

export const scalingOf = ({ showsScaling, workload }: ViewState): ApplicationQuery["scaling"] =>
  showsScaling ? { workload } : undefined;

export const usersServiceOf = (scene: Scene | null): string => scene?.traffic.service ?? "default/web";

export const usersNamespaceOf = (scene: Scene | null): string => usersServiceOf(scene).split("/", 1).join("");

export const applicationRequest = (
  at: number | undefined,
  namespace: string | null,
  scaling?: ApplicationQuery["scaling"],
): RequestOf<"application"> => ({ t: "application", query: { at, namespace, scaling } });
