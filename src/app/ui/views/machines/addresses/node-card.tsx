/** An expanded machine: its address, its pod range, kube-proxy, its rules and its pods. */
import { CornerRightDown, Shield } from "lucide-react";
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { addressMessages } from "../../../../i18n/addresses";
import { text } from "../../../../i18n/text";
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import type { HostView, NodeAddresses, PodView } from "../../../../worker/protocol/protocol";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useUi } from "../../../core/settings/ui-store";
import { Value } from "../../shared/kit/card";
import { gonePods, useSceneBefore } from "../../shared/kit/changes";
import { Machine } from "../../shared/kit/machine";
import { isRunning } from "../../shared/kit/machine-state";
import { Pod } from "../../shared/kit/pod";
import { namespacePrefix } from "../../shared/kit/pod-namespaces";
import { useIsOnSlide } from "../../shared/on-slide";
import { useVisiblePods } from "../../shared/pod-visibility";
import { useHost, useSelectedOf, useTruth } from "../../shared/use-scene";
import { isStopped } from "../cards/process-attributes";
import { ProcessBox } from "../cards/process-box";
import { HopBox } from "./hop-box";
import type { Packet } from "./packet";
import { RulesBox } from "./rules-box";

const MAX_PODS = { app: 4, slide: 8 };

interface NodeCardProps {
  readonly node: NodeAddresses;
  /** The node in the step before. */
  readonly before: NodeAddresses | undefined;
  readonly service: string;
  readonly packet: Packet | undefined;
  readonly hasRules: boolean;
  /** Leaves out the rules unless the request passes them. */
  readonly omitsOtherRules: boolean;
  /** Requests from outside are drawn. */
  readonly hasEntrance: boolean;
  /** Leaves out kube-proxy while it works. */
  readonly isBrief: boolean;
  /** The port on the node's upper edge. */
  readonly port: ReactNode;
  /** The rules of an ingress controller that runs here. */
  readonly router: ReactNode;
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
      <b>{prefix}</b>
      {address.slice(prefix.length)}
    </>
  );
}

/** Prefers the pods on a request's path, the selected one, the Service's endpoints, and then those that are ready. */
function Pods({ node, service }: NodeCardProps): ReactNode {
  const truth = useTruth();
  const selected = useSelectedOf("pod");
  const pods = useVisiblePods(node.name);
  const before = useSceneBefore();
  const gone = useCluster(
    useShallow((state) =>
      gonePods(before, sceneOf(state)).filter((pod) => pod.node === node.name && !isInSystemNamespace(pod)),
    ),
  );
  const onPath = useUi((state) => state.explained?.request?.shown);
  const endpoints = useCluster((state) => sceneOf(state)?.services[service]?.pods);
  const isolated = useCluster(
    useShallow((state) => {
      const policies = Object.values(sceneOf(state)?.policies ?? {});
      return policies.flatMap((policy) => policy.pods);
    }),
  );
  const max = MAX_PODS[useIsOnSlide() ? "slide" : "app"];
  const rank = ({ uid, look }: PodView): number =>
    onPath?.includes(uid)
      ? 4
      : uid === selected
        ? 3
        : endpoints?.includes(uid)
          ? 2
          : Number(look === "ready");
  const listed = pods.toSorted((a, b) => rank(b) - rank(a)).slice(0, pods.length > max ? max - 1 : undefined);
  const shown = [...gone.slice(0, Math.max(0, max - pods.length)), ...listed].toSorted(
    (a, b) => Number(isInSystemNamespace(a)) - Number(isInSystemNamespace(b)) || a.slot - b.slot,
  );
  const shield = <Shield className="isolated" role="img" aria-label={addressMessages().policy.selects} />;
  return (
    <div className="addressed-pods">
      {shown.map((pod) => {
        const isGone = gone.includes(pod);
        const ip = isGone ? "" : addressOf(pod, truth);
        const prefix = isInSystemNamespace(pod) ? "" : namespacePrefix(pod.namespace);
        return (
          <Pod
            key={pod.uid}
            pod={{ ...pod, shortName: prefix + pod.shortName }}
            level="name"
            isGone={isGone}
            badge={isolated.includes(pod.uid) && shield}
            data-end={isGone ? undefined : `${node.name}/${pod.name}/`}
            // Its node already has the mark for the lost power.
            {...(truth && pod.noPower && !isGone && { "data-change": undefined })}
          >
            <code data-ip={ip || undefined}>
              {ip ? <InRange address={ip} range={node.podCidr} /> : pod.ip ? <s>{pod.ip}</s> : "–"}
            </code>
          </Pod>
        );
      })}
      {pods.length > listed.length && (
        <small>{addressMessages().morePods(pods.length - listed.length)}</small>
      )}
    </div>
  );
}

const proxyOf = ({ processes }: HostView): HostView["processes"][number] | undefined =>
  processes.find(({ name }) => name === "kube-proxy");

function ProxyLine({ host, isBrief }: { readonly host: HostView; readonly isBrief: boolean }): ReactNode {
  const words = addressMessages();
  const truth = useTruth();
  const was = useSceneBefore()?.hosts[host.id];
  const isWriting = (one: HostView): boolean => {
    const process = proxyOf(one);
    return process !== undefined && (!truth || (isRunning(one) && !isStopped(process)));
  };
  const proxy = proxyOf(host);
  return (
    proxy &&
    !(isBrief && (isWriting(host) || !host.powered)) && (
      <div className="proxy-line">
        <ProcessBox process={proxy} rect={undefined} form="names" />
        <small>
          <Value isChanged={was !== undefined && isWriting(was) !== isWriting(host)}>
            {isWriting(host) ? (
              words.writes
            ) : proxy.stopped ? (
              <b>{text.stage.stopped}</b>
            ) : (
              words.writesNothing
            )}
          </Value>
        </small>
        {isWriting(host) && <CornerRightDown size="1em" aria-hidden />}
      </div>
    )
  );
}

export function NodeCard(props: NodeCardProps): ReactNode {
  const { node, before, service, packet, hasRules, omitsOtherRules, hasEntrance, isBrief, port, router } =
    props;
  const truth = useTruth();
  const host = useHost(node.name);
  const isOnSlide = useIsOnSlide();
  if (!host) return null;
  const isPassedBy = packet !== undefined && packet.match?.host !== host.id;
  const isOffOnSlide = isOnSlide && truth && !host.powered;
  // Beside a stopped kube-proxy, omitted rules would seem to have gone with it.
  const omitsRules = isPassedBy && (isOffOnSlide || (omitsOtherRules && proxyOf(host)?.alive === true));
  const match = packet?.hasMatched && packet.match?.host === host.id ? packet.match : undefined;
  const detail = (
    <>
      <code data-ip={host.ip}>{host.ip}</code>
      {node.podCidr && (
        <small className="pod-range">
          {addressMessages().podRange}{" "}
          <code>
            <InRange address={node.podCidr} range={node.podCidr} />
          </code>
        </small>
      )}
      {hasRules && <ProxyLine host={host} isBrief={isBrief} />}
    </>
  );
  const card = (
    <Machine host={host} detail={detail} density="brief" className="addressed-node" data-end={`${host.id}/`}>
      {hasRules && !omitsRules && (
        <RulesBox
          node={node}
          before={before}
          service={service}
          match={match}
          isPassedBy={(hasEntrance || omitsOtherRules) && isPassedBy}
          called={hasEntrance ? packet?.match?.address : undefined}
          isHidden={!truth && !packet}
          isCurrent={match !== undefined && packet?.kind === "service"}
        />
      )}
      <div className="below-rules">
        <Pods {...props} />
        {router}
        {packet?.decision?.host === host.id && <HopBox hop={packet.decision.hop} packet={packet} />}
      </div>
    </Machine>
  );
  return hasEntrance ? (
    <div className="ported-node">
      {port}
      {card}
    </div>
  ) : (
    card
  );
}
