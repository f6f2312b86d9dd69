/** Decides when the map needs the records of etcd's messages. An idle page must not query them. */
import type { Scene } from "../../../../worker/protocol/protocol";

/** True while there is an election to draw, or a write could wait. */
export const needsMastersView = ({ health, beat }: Pick<Scene, "health" | "beat">): boolean =>
  health.etcdTotal > 0 && (!health.quorum || beat?.key === "etcd-leads");
