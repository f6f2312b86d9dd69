/** The rows around the expanded machines: the control plane and the Service, folded machines, and the network. */
import { Check, ChevronDown, X } from "lucide-react";
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { addressMessages } from "../../../../i18n/addresses";
import { text } from "../../../../i18n/text";
import { compareText } from "../../../../../shared/text/compare";
import { baseName } from "../../../../../shared/text/path";
import type { NodeAddresses } from "../../../../worker/protocol/protocol";
import { OMIT_FROM_PICTURES } from "../../../core/components/picture-role";
import { entityMark } from "../../../core/navigation/entity-mark";
import { select } from "../../../core/navigation/navigation";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { serviceLabel } from "../../../core/scene/user-services";
import { ownMasters } from "../../../core/settings/map-details";
import { Card, Value } from "../../shared/kit/card";
import { useIsOnSlide } from "../../shared/on-slide";
import { useHost, useSelected, useTruth } from "../../shared/use-scene";
import { Quorum } from "../etcd/quorum";
import { Machine } from "../../shared/kit/machine";
import { OutsideCard } from "../cards/outside-card";
import { OTHER_NODES, type Entrance, type Health } from "./entrance";
import { UnhealthySign } from "./outside-row";
import type { Packet } from "./packet";
import { useHidesIps } from "./rule-address";
import { OutdatedSign } from "./rules-box";

/** In a row of their own, and in a column beside the expanded nodes. */
const [MAX_FOLDED, MAX_BESIDE] = [6, 4];

interface FoldedHostProps {
  readonly id: string;
  readonly node?: NodeAddresses;
  readonly health?: Health | undefined;
}

function FoldedHost({ id, node, health }: FoldedHostProps): ReactNode {
  const host = useHost(id);
  const truth = useTruth();
  return (
    host && (
      <Machine
        host={host}
        density="tag"
        nodeStatus="never"
        className="folded-host"
        data-health={health}
        detail={node && <code data-ip={host.ip}>{host.ip}</code>}
      >
        {truth && node?.isOutdated && <OutdatedSign />}
        {health === "failing" && <UnhealthySign />}
      </Machine>
    )
  );
}

function ServiceChoice({ id }: { readonly id: string }): ReactNode {
  const ids = useCluster(
    useShallow((state) =>
      Object.values(sceneOf(state)?.services ?? {}).flatMap((view) => (view.backends ? [] : view.id)),
    ),
  );
  return (
    <label className="service-choice" {...OMIT_FROM_PICTURES}>
      <ChevronDown size="1.1em" aria-hidden />
      <select
        aria-label={addressMessages().choose}
        value={id}
        onChange={({ target }) => select({ kind: "service", id: target.value })}
      >
        {[...new Set([id, ...ids])].toSorted(compareText).map((one) => (
          <option key={one}>{one}</option>
        ))}
      </select>
    </label>
  );
}

interface TopRowProps {
  readonly service: string;
  readonly nodes: readonly NodeAddresses[];
  readonly packet: Packet | undefined;
  /** The Service that the load balancer's card stands for. */
  readonly balanced: string | undefined;
  readonly hasService: boolean;
  readonly hasControlPlane: boolean;
}

export function TopRow({
  service,
  nodes,
  packet,
  balanced,
  hasService,
  hasControlPlane,
}: TopRowProps): ReactNode {
  const words = addressMessages();
  const masters = useCluster(useShallow(ownMasters)).filter((id) => !nodes.some(({ name }) => name === id));
  const view = useCluster((state) => sceneOf(state)?.services[service]);
  const label = useCluster((state) => view && serviceLabel(sceneOf(state)?.services ?? {}, view));
  const isSelected = useSelected("service", service);
  const isOnSlide = useIsOnSlide();
  const ip = view?.clusterIP === "None" ? "" : view?.clusterIP;
  const isEntity = view !== undefined && balanced !== service;
  return (
    <div className="address-row top-row">
      {hasControlPlane && (
        <Card surface="zone" className="address-row control-line">
          <b>{text.stage.controlPlane}</b>
          {masters.map((id) => (
            <FoldedHost key={id} id={id} />
          ))}
          <Quorum />
        </Card>
      )}
      {hasService && (
        <Card
          as="button"
          className="address-box"
          isSelected={isSelected}
          data-entity={isEntity ? entityMark("service", service) : undefined}
          data-service={isEntity ? service : undefined}
          disabled={!view}
          onClick={() => select({ kind: "service", id: service })}
          title={service}
        >
          Service <b className="truncate">{label ?? baseName(service)}</b>{" "}
          {ip ? (
            <code data-ip={ip}>{ip}</code>
          ) : !view ? (
            words.noService
          ) : view.clusterIP ? (
            words.headless
          ) : (
            view.type
          )}
        </Card>
      )}
      {hasService && !packet && !isOnSlide && <ServiceChoice id={service} />}
    </div>
  );
}

interface FoldedNodesProps {
  readonly nodes: readonly NodeAddresses[];
  readonly entrance: Entrance | undefined;
}

export function FoldedNodes({ nodes, entrance }: FoldedNodesProps): ReactNode {
  const truth = useTruth();
  const healthOf = ({ name }: NodeAddresses): Health | undefined => entrance?.ports.get(name)?.health;
  const rank = (node: NodeAddresses): number =>
    Number(truth && node.isOutdated) + Number(healthOf(node) === "failing");
  const shown = nodes.toSorted((a, b) => rank(b) - rank(a)).slice(0, entrance ? MAX_BESIDE : MAX_FOLDED);
  return (
    <div className="address-row folded-row" data-end={OTHER_NODES}>
      {shown.map((node) => (
        <FoldedHost key={node.name} id={node.name} node={node} health={healthOf(node)} />
      ))}
      {nodes.length > shown.length && (
        <small>{addressMessages().moreNodes(nodes.length - shown.length)}</small>
      )}
    </div>
  );
}

function PacketLine({ packet }: { readonly packet: Packet }): ReactNode {
  const words = addressMessages();
  const address = (end: "source" | "destination"): ReactNode => (
    <code>
      <Value isChanged={packet[end] !== packet.sent[end]}>{packet[end]}</Value>
    </code>
  );
  return (
    <span className="packet-line">
      <span>
        {words.from} {address("source")}
      </span>{" "}
      <span>
        {words.to} {address("destination")}
      </span>
    </span>
  );
}

/** The result that the client gets, or else the route that the packet takes. */
function PacketNote({
  packet,
  children,
}: {
  readonly packet: Packet | undefined;
  readonly children: ReactNode;
}): ReactNode {
  const { result, route } = packet ?? {};
  const words = addressMessages();
  const hidesIps = useHidesIps();
  if (result) {
    const { ok, status, error = "cancelled" } = result;
    // The client's error for an unassigned address differs between networks.
    const failure = route?.reason === "no-pod" ? "noPod" : error;
    return (
      <b className="packet-note" data-packet-result={ok ? "ok" : "failed"}>
        {ok ? <Check size="1em" aria-hidden /> : <X size="1em" aria-hidden />}
        {status ? `HTTP ${status}` : words.results[ok ? "open" : failure]}
      </b>
    );
  }
  return route?.podCidr && !hidesIps ? (
    <b className="packet-note" data-route={route.podCidr}>
      {words.route} <code>{route.podCidr}</code> → {route.to}
    </b>
  ) : (
    children
  );
}

interface NetworkRowProps {
  readonly packet: Packet | undefined;
  /** Without a request, for a Service that they cannot call. */
  readonly hasUsers: boolean;
  /** The client stands above the nodes. */
  readonly hasEntrance: boolean;
}

export function NetworkRow({ packet, hasUsers, hasEntrance }: NetworkRowProps): ReactNode {
  const words = addressMessages();
  const outside = packet
    ? packet.hosts.find((id) => id === "users" || id === "workstation")
    : hasUsers && "users";
  return (
    <div className="address-row network-row">
      {outside && !hasEntrance && (
        <div data-end={`${outside}/`}>
          <OutsideCard id={outside} />
        </div>
      )}
      <Card surface="zone" className="network-band">
        <PacketNote packet={packet}>
          <small>{(packet && outside) || hasEntrance ? words.network : words.podNetwork}</small>
        </PacketNote>
        {/* A lookup's line leads to the DNS server, and its box has the answer. */}
        {packet && packet.decision?.hop.kind !== "dns" && <PacketLine packet={packet} />}
      </Card>
    </div>
  );
}
