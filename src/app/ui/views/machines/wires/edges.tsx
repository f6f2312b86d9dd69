/** The wires as edges of React Flow. */
import { useNodesStore, type Edge, type EdgeProps } from "@xyflow/react";
import { clsx } from "clsx";
import { memo, useMemo } from "react";
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import type { PodView } from "../../../../worker/protocol/protocol";
import { useStaggered } from "../../../core/components/staggered";
import { useBrokenLinks } from "../../../core/scene/broken-links";
import { currentScene, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { symbolMark } from "../../../core/navigation/entity-mark";
import { Arrow } from "../../shared/kit/arrow";
import { svgPath } from "../../shared/kit/geometry";
import type { StageLayout } from "../layout/layout";
import type { StageGeometry } from "./routes";
import { useTruth } from "../../shared/use-scene";
import { isBrokenLink, isWireBroken } from "./broken-wires";
import { useControlWires } from "./use-control-wires";
import { BEND_RADIUS, serviceWires, type Wire } from "./wire-paths";

type WireEdge = Edge<{ wire: Wire }, "wire">;

function markOf({ kind, source, target, parts }: Wire): string {
  if (kind === "api") return symbolMark("network", parts?.length ? target : "load-balancer");
  return kind === "rail" ? symbolMark("rail") : symbolMark("endpoint", kind === "users" ? target : source);
}

function WirePath({ wire }: { readonly wire: Wire }): ReactNode {
  const { kind, target, points, pods, path } = wire;
  const truth = useTruth();
  const isBroken = useCluster((state) => {
    const scene = sceneOf(state);
    return scene ? isWireBroken(wire, scene) : false;
  });
  const links = useBrokenLinks();
  const isMisled = useCluster((state) => {
    const scene = sceneOf(state);
    return scene ? isBrokenLink(wire, links, scene) : false;
  });
  const isDown = isMisled || (truth && isBroken);
  const carriesRequests = kind === "users" || kind === "endpoint";
  return (
    <Arrow
      points={points}
      path={path}
      meaning={carriesRequests ? "request" : isDown ? "former" : "idle"}
      state={carriesRequests ? (isDown ? "failed" : "ok") : undefined}
      end={pods && isDown ? "cross" : "none"}
      radius={BEND_RADIUS / 16}
      className={clsx("wire", kind, isDown && "broken")}
      data-wire={kind}
      data-to={target}
      data-entity={markOf(wire)}
    >
      <path className="hit-area" d={path ?? svgPath(points)} />
    </Arrow>
  );
}

export const EDGE_TYPES = {
  wire: memo(({ data }: EdgeProps<WireEdge>) => data && <WirePath wire={data.wire} />),
};

function edgeOf(wire: Wire): WireEdge {
  const { id, source, target } = wire;
  return {
    id,
    source,
    target,
    type: "wire",
    // etcd's wire stays visible on a card that is raised to show its collapsed components.
    zIndex: wire.kind === "rail" ? 5 : 1,
    data: { wire },
    domAttributes: { "aria-hidden": true },
  };
}

export function useEdges(layout: StageLayout, picture: StageGeometry): WireEdge[] {
  const hasNodes = useNodesStore((state) => state.nodes.length > 0);
  const isMounted = useStaggered(hasNodes, { last: true });
  const wires = useControlWires(layout);
  const control = useMemo(() => wires.map(edgeOf), [wires]);
  const services = useCluster(
    useShallow((state) => picture.shown.map(({ id }) => sceneOf(state)?.services[id])),
  );
  return useMemo(() => {
    if (!isMounted) return [];
    const endpointsOf = (id: string): PodView[] =>
      services
        .find((service) => service?.id === id)
        ?.pods?.flatMap((uid) => currentScene()?.pods[uid] ?? []) ?? [];
    return [...control, ...serviceWires(picture, endpointsOf).map(edgeOf)];
  }, [isMounted, control, picture, services]);
}
