/** The map with addresses: each node's own rules for one Service, its pods, and the path of a traced request. */
import { useMemo, useRef, type ReactNode, type RefObject } from "react";
import type { AddressesView, ServiceView } from "../../../../worker/protocol/protocol";
import { Loading } from "../../../core/components/loading";
import { useNavigation } from "../../../core/navigation/navigation";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useSlide } from "../../../core/session/slide";
import { useUi, type RequestPath } from "../../../core/settings/ui-store";
import { clearSelection } from "../../selection/entity";
import { useApplyHighlight, useHighlight } from "../../selection/use-highlight";
import type { Form } from "../../shared/kit/forms";
import { Frame } from "../../shared/kit/frame";
import { useMapKeys } from "../use-map-keys";
import { NodeCard } from "./node-card";
import { packetAt, type Packet } from "./packet";
import { RequestLines } from "./request-lines";
import { FoldedNodes, NetworkRow, TopRow } from "./rows";
import { useAddresses } from "./use-addresses";
import "./addresses.css";

/** Nodes lie side by side, or else below each other. A low picture has the Service beside the network. */
function formsOf(nodes: number, hasRules: boolean): readonly Form[] {
  const count = Math.max(2, nodes);
  // A request adds lines and boxes, for which a larger font would have to shrink.
  const maxScale = hasRules ? 1.25 : 1.7;
  return [
    { name: "row", w: 15 * count, maxScale },
    { name: "upright", w: 21 },
    { name: "low", w: 21 * count, maxScale },
  ];
}

function balancerOf(view: ServiceView | undefined): Packet["balancer"] {
  const address = view?.type === "LoadBalancer" ? view.external[0] : undefined;
  return view && address && address !== "pending" ? { service: view.id, address } : undefined;
}

export interface AddressMapProps {
  readonly stage: RefObject<HTMLElement | null>;
  /** The picture is in the phone's stage, which handles the keys itself. */
  readonly isSmall?: boolean;
}

interface PictureProps extends AddressMapProps {
  readonly view: AddressesView;
  readonly before: AddressesView | undefined;
  readonly path: RequestPath | undefined;
  readonly packet: Packet | undefined;
}

function Picture({ stage, view, before, path, packet }: PictureProps): ReactNode {
  const { service, nodes } = view;
  const slide = useSlide((state) => state.slide?.index);
  const expanded = nodes.filter((node) => node.isExpanded);
  const folded = nodes.filter((node) => !node.isExpanded);
  const hidden = useNavigation(({ diagram }) => diagram.hiddenKinds);
  const rulesOnPath = path?.stop?.trace.hops.some(({ kind }) => kind === "service") === true;
  const hasRules = !hidden?.includes("service") || rulesOnPath;
  const hasControlPlane = !hidden?.includes("control-plane");
  // Without the control plane, there is room for an exposed Service's users and load balancer.
  const exposed = useCluster((state) => (hasControlPlane ? undefined : sceneOf(state)?.services[service]));
  const balancer = packet ? packet.balancer : balancerOf(exposed);
  const hasUsers = hasControlPlane || exposed?.type === "NodePort" || balancer !== undefined;
  const nodesBefore = before?.service === service ? before.nodes : [];
  useApplyHighlight(stage, useHighlight(), nodes.length > 0 ? nodes : undefined);
  return (
    <Frame
      className="addresses"
      forms={formsOf(expanded.length, hasRules)}
      subject={slide === undefined ? service : `${slide} ${hasRules}`}
      data-packet-at={packet?.kind}
    >
      {(hasRules || hasControlPlane) && (
        <TopRow {...{ service, nodes, packet, balancer, hasRules, hasControlPlane }} />
      )}
      {folded.length > 0 && <FoldedNodes nodes={folded} />}
      <div className="addressed-nodes">
        {expanded.map((node) => (
          <NodeCard
            key={node.name}
            {...{ node, service, packet, hasRules }}
            before={nodesBefore.find(({ name }) => name === node.name)}
          />
        ))}
      </div>
      <NetworkRow {...{ packet, balancer, hasUsers }} />
      {path && packet && <RequestLines path={path} packet={packet} />}
    </Frame>
  );
}

export function AddressMap(props: AddressMapProps): ReactNode {
  const frame = useRef<HTMLDivElement>(null);
  const phoneFrame = useRef<HTMLDivElement>(null);
  useMapKeys(props.isSmall ? phoneFrame : frame);
  const path = useUi((state) => state.explained?.request);
  const packet = useMemo(() => path && packetAt(path), [path]);
  const [view, before] = useAddresses(packet);
  if (view instanceof Error) throw view;
  return (
    <div
      ref={frame}
      className="addresses-frame"
      translate="no"
      role="presentation"
      onClick={({ target }) =>
        target instanceof Element && !target.closest("[data-entity], button, label") && clearSelection()
      }
    >
      {view ? <Picture {...props} {...{ view, before, path, packet }} /> : <Loading />}
    </div>
  );
}
