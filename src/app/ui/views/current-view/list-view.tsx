/** The cluster as an outline, with the caption and its actions. */
import type { ReactNode } from "react";
import { lazyComponent } from "../../core/components/lazy-component";
import { useCluster } from "../../core/scene/cluster-store";
import { Caption } from "../caption/caption";
import { Offers } from "../caption/offers";
import { area } from "../../core/lazy-parts/lazy-parts";

const Outline = lazyComponent(() => import("../list/outline").then((m) => m.Outline));

export function ListView(): ReactNode {
  const running = useCluster((state) => state.status === "running");
  return (
    <div className="listed">
      {running && <Caption />}
      {running && <Offers />}
      {area(<Outline />)}
    </div>
  );
}
