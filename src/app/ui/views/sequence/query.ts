import type { SequenceQuery } from "../../../../scene/sequence/types";
import type { RequestOf } from "../../../worker/protocol/protocol";

export type SequenceChoice = Required<
  Pick<SequenceQuery, "root" | "depth" | "open" | "systemPods" | "replay">
>;

export const sequenceRequest = (
  choice: SequenceChoice,
  at: number | undefined,
  known?: string,
): RequestOf<"sequence"> => ({ t: "sequence", query: { ...choice, at, known } });
