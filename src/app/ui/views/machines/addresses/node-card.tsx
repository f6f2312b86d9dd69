/** An expanded machine: its address, its pod range, kube-proxy, its rules and its pods. */
import { CornerRightDown, Shield } from "lucide-react";
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { addressMessages } from "../../../../i18n/addresses";
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import type { NodeAddresses, PodView } from "../../../../worker/protocol/protocol";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useUi } from "../../../core/settings/ui-store";
import { useVisiblePods } from "../../shared/pod-visibility";
import { useHost, useSelectedOf, useTruth } from "../../shared/use-scene";
import {
  HostCard,
  HostName,
  HostSigns,
  isRunning,
  NodeStatusLabel,
  PowerButton,
} from "../../shared/kit/host-card";
import { isStopped } from "../cards/process-attributes";
import { ProcessBox } from "../cards/process-box";
import { PodCell } from "../../shared/kit/pod-cell";
import { HopBox } from "./hop-box";
import type { Packet } from "./packet";
import { RulesBox } from "./rules-box";

const MAX_PODS = 4;
const NAME_LETTERS = 16;

interface NodeCardProps {
  readonly node: NodeAddresses;
  readonly service: string;
  readonly packet: Packet | undefined;
  readonly hasRules: boolean;
}

/** A finished pod keeps its address only in its status, and so does one whose machine has no power. */
const addressOf = ({ ip, phase, noPower }: PodView, truth: boolean): string =>
  truth && (noPower || phase === "Succeeded" || phase === "Failed") ? "" : ip;

/** Marks the whole octets that an IPv4 address shares with all others of the range. */
function InRange({ address, range }: { readonly address: string; readonly range: string }): ReactNode {
  const [base = "", bits] = range.split("/");
  const prefix = `${base.split(".", Math.floor(Number(bits) / 8)).join(".")}.`;
  if (!address.startsWith(prefix)) return address;
  return (
    <>
      <span className="range-prefix">{prefix}</span>
      {address.slice(prefix.length)}
    </>
  );
}

/** Prefers the pods on a request's path, the selected one, and the Service's endpoints. */
function Pods({ node, service }: NodeCardProps): ReactNode {
  const truth = useTruth();
  const selected = useSelectedOf("pod");
  const pods = useVisiblePods(node.name);
  const onPath = useUi((state) => state.explained?.request?.shown);
  const endpoints = useCluster((state) => sceneOf(state)?.services[service]?.pods);
  const isolated = useCluster(
    useShallow((state) => {
      const policies = Object.values(sceneOf(state)?.policies ?? {});
      return policies.flatMap((policy) => policy.pods);
    }),
  );
  const rank = ({ uid }: PodView): number =>
    onPath?.includes(uid) ? 3 : uid === selected ? 2 : Number(endpoints?.includes(uid) === true);
  const shown = pods
    .toSorted((a, b) => rank(b) - rank(a))
    .slice(0, pods.length > MAX_PODS ? MAX_PODS - 1 : undefined)
    .toSorted((a, b) => Number(isInSystemNamespace(a)) - Number(isInSystemNamespace(b)) || a.slot - b.slot);
  return (
    <div className="addressed-pods">
      {shown.map((pod) => {
        const ip = addressOf(pod, truth);
        return (
          <div key={pod.uid} data-end={`${node.name}/${pod.name}/`}>
            <PodCell
              {...{ pod, truth }}
              level="name"
              selected={pod.uid === selected}
              born={false}
              letters={NAME_LETTERS}
              showsNamespace={pod.namespace !== "default" && !isInSystemNamespace(pod)}
            />
            <code data-ip={ip || undefined}>
              {ip ? <InRange address={ip} range={node.podCidr} /> : pod.ip ? <s>{pod.ip}</s> : "–"}
            </code>
            {isolated.includes(pod.uid) && (
              <Shield
                className="isolated"
                size="1em"
                role="img"
                aria-label={addressMessages().policy.selects}
              />
            )}
          </div>
        );
      })}
      {pods.length > shown.length && (
        <small data-more-pods>{addressMessages().morePods(pods.length - shown.length)}</small>
      )}
    </div>
  );
}

export function NodeCard(props: NodeCardProps): ReactNode {
  const { node, service, packet, hasRules } = props;
  const words = addressMessages();
  const truth = useTruth();
  const host = useHost(node.name);
  if (!host) return null;
  const proxy = host.processes.find(({ name }) => name === "kube-proxy");
  const isWriting = proxy !== undefined && (!truth || (isRunning(host) && !isStopped(proxy)));
  const match = packet?.hasMatched && packet.match?.host === host.id ? packet.match : undefined;
  const hasLabels = match !== undefined && packet?.kind !== "response";
  return (
    <HostCard host={host} className="addressed-node" data-end={`${host.id}/`}>
      <div className="node-line">
        <HostName host={host} />
        <code data-ip={host.ip}>{host.ip}</code>
        {node.podCidr && (
          <span className="pod-range">
            {words.podRange}{" "}
            <code data-pod-range={node.podCidr}>
              <InRange address={node.podCidr} range={node.podCidr} />
            </code>
          </span>
        )}
      </div>
      <div className="node-line proxy-line">
        {hasRules && proxy && <ProcessBox process={proxy} rect={undefined} form="names" />}
        {hasRules && isWriting && (
          <small className="writes">
            {words.writes} <CornerRightDown size="1em" aria-hidden />
          </small>
        )}
        <span className="node-state">
          <NodeStatusLabel host={host} quiet brief />
          <HostSigns host={host} />
          <PowerButton host={host} />
        </span>
      </div>
      {hasRules && <RulesBox {...{ node, service, match }} isHidden={!truth && !packet} />}
      <div className="leg-labels" data-from-pod={packet?.caller.includes("/") || undefined} aria-hidden>
        {hasLabels && <b>{`(1) ${words.to} ${match.address}`}</b>}
        {hasLabels && match.endpoint && <b>{`(2) ${words.to} ${match.endpoint}`}</b>}
      </div>
      {packet?.decision?.host === host.id && <HopBox {...packet.decision} />}
      <Pods {...props} />
    </HostCard>
  );
}
