/** The cluster as an outline, with the caption and its actions. */
import type { ReactNode } from "react";
import { lazyComponent } from "../components/lazy-component";
import { useCluster } from "../store/cluster-store";
import { Caption } from "../story/caption";
import { Offers } from "../story/offers";
import { area } from "./lazy-parts";

const Outline = lazyComponent(() => import("../outline/outline").then((m) => m.Outline));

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
