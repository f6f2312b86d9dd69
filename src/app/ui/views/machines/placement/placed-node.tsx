/** A node with the facts that decide where a pod runs: taints, labels, requests and the scheduler's reason. */
import { Ban, Tag } from "lucide-react";
import type { ReactNode } from "react";
import { objectsMessages } from "../../../../i18n/objects";
import { amountsOf, capacityText, chipText, verdictText, type Resource } from "../../../../i18n/placement";
import { text } from "../../../../i18n/text";
import type { NodeChip, NodeView } from "../../../../../scene/model/hosts";
import type { HostView, PodView, Verdict } from "../../../../worker/protocol/protocol";
import { Cross } from "../../../core/components/glyphs";
import { useTruth } from "../../shared/use-scene";
import { holdsRequests, MAX_SEGMENTS, percent } from "../cards/capacity";
import { HostCard, HostName, HostSigns, NodeStatusLabel } from "../../shared/kit/host-card";
import { MAX_CHIPS, MAX_PODS, requestOf } from "./content";
import { PlacedPods } from "./placed-pods";

interface PlacedNodeProps {
  readonly host: HostView;
  readonly pods: readonly PodView[];
  readonly resources: readonly Resource[];
  /** Set if the scheduler rejected this node for the first unschedulable pod. */
  readonly verdict: Verdict | undefined;
}

type BarsProps = Pick<PlacedNodeProps, "host" | "pods"> & {
  readonly node: NodeView;
  readonly resource: Resource;
};

/** The rest of the requested bar belongs to pods that are not drawn, such as kube-proxy. */
function Bars({ host, node, pods, resource }: BarsProps): ReactNode {
  const truth = useTruth();
  const words = objectsMessages().nodes;
  const name = text.placement[resource];
  const [requested, total] = amountsOf(node, resource);
  const used = resource === "cpu" ? host.cpuUsedMilli : host.memoryUsedBytes;
  return (
    <div className="placed-bars" data-capacity={`${host.id}/${resource}`}>
      <span>{words.requested(name)}</span>
      <b>{capacityText(node, resource)}</b>
      <span className="bar">
        <b style={{ width: percent(requested, total) }}>
          {pods.length <= MAX_SEGMENTS &&
            pods
              .filter(holdsRequests)
              .map((pod) => (
                <span key={pod.uid} style={{ width: percent(requestOf(pod, resource), requested) }} />
              ))}
        </b>
      </span>
      {truth && (
        <>
          <span>{words.used(name)}</span>
          <b>{capacityText({ ...node, cpuRequestedMilli: used, memoryRequestedBytes: used }, resource)}</b>
          <span className="bar" data-usage>
            <b style={{ width: percent(used, total) }} />
          </span>
        </>
      )}
    </div>
  );
}

function Chips({ chips }: { readonly chips: readonly NodeChip[] }): ReactNode {
  const rest = chips.slice(MAX_CHIPS);
  return (
    <>
      {chips.slice(0, MAX_CHIPS).map((chip) => {
        const [Icon, hook] = chip.effect
          ? [Ban, { "data-taint": chip.key }]
          : [Tag, { "data-label": chip.key }];
        return (
          <p key={chipText(chip)} className="placed-chip" {...hook}>
            <Icon size="1em" aria-hidden />
            {chipText(chip)}
          </p>
        );
      })}
      {rest.length > 0 && <p title={rest.map(chipText).join(", ")}>{text.stage.more(rest.length)}</p>}
    </>
  );
}

export function PlacedNode({ host, pods, resources, verdict }: PlacedNodeProps): ReactNode {
  const { node } = host;
  return (
    <HostCard host={host} className="placed-node">
      <header>
        <HostName host={host} />
        <HostSigns host={host} />
        <NodeStatusLabel host={host} quiet={false} />
      </header>
      {node?.chips && <Chips chips={node.chips} />}
      {node && resources.map((resource) => <Bars key={resource} {...{ host, node, pods, resource }} />)}
      <PlacedPods pods={pods} max={MAX_PODS} resources={resources} />
      {verdict && (
        <p className="rejection" data-rejection={host.id} title={verdict.reason}>
          <Cross />
          {verdictText(verdict)}
        </p>
      )}
    </HostCard>
  );
}
