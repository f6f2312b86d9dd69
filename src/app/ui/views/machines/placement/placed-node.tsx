/** A node with the facts that decide where a pod runs: taints, labels, requests and the scheduler's reason. */
import { Ban, Tag, X } from "lucide-react";
import type { ReactNode } from "react";
import { objectsMessages } from "../../../../i18n/objects";
import { amountsOf, capacityText, chipText, verdictText, type Resource } from "../../../../i18n/placement";
import { text } from "../../../../i18n/text";
import type { NodeChip, NodeView } from "../../../../../scene/model/hosts";
import type { HostView, PodView, Verdict } from "../../../../worker/protocol/protocol";
import { useNavigation } from "../../../core/navigation/navigation";
import { useMapDetails } from "../../../core/settings/map-details";
import { useTruth } from "../../shared/use-scene";
import { holdsRequests, MAX_SEGMENTS, percent } from "../cards/capacity";
import { Card, Value } from "../../shared/kit/card";
import { useSceneBefore } from "../../shared/kit/changes";
import { Machine } from "../../shared/kit/machine";
import { withWholeNames } from "../../shared/kit/text";
import { requestOf, type Differences } from "./content";
import type { Density } from "./densities";
import { PlacedPods } from "./placed-pods";
import { StorageCard } from "./storage/storage-card";
import type { Storage } from "./storage/use-storage";

const MAX_CHIPS = 2;

interface PlacedNodeProps {
  readonly host: HostView;
  readonly pods: readonly PodView[];
  /** The pods that the step removed. */
  readonly gone: readonly PodView[];
  readonly places: number;
  readonly densities: readonly Density[];
  readonly resources: readonly Resource[];
  readonly differences: Differences;
  /** The pod for which the scheduler has preempted others here. */
  readonly nominee: PodView | undefined;
  /** Set if the scheduler rejected this node for the first unschedulable pod. */
  readonly verdict: Verdict | undefined;
  /** Undefined if the picture has no disks or folders. */
  readonly storage: Storage | undefined;
}

type BarsProps = Pick<PlacedNodeProps, "host" | "pods"> & {
  readonly node: NodeView;
  readonly resource: Resource;
};

/** The rest of the requested bar belongs to pods that are not drawn, such as kube-proxy. */
function Bars({ host, node, pods, resource }: BarsProps): ReactNode {
  const truth = useTruth();
  const hidesUsage = useNavigation(({ diagram }) => diagram.hiddenKinds?.includes("usage"));
  const was = useSceneBefore()?.hosts[host.id]?.node;
  const words = objectsMessages().nodes;
  const name = text.placement[resource];
  const [requested, total] = amountsOf(node, resource);
  const used = resource === "cpu" ? host.cpuUsedMilli : host.memoryUsedBytes;
  return (
    <div className="placed-bars" data-capacity={`${host.id}/${resource}`}>
      <span>{words.requested(name)}</span>
      <b>
        <Value isChanged={was ? amountsOf(was, resource)[0] !== requested : false}>
          {capacityText(node, resource)}
        </Value>
      </b>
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
      {truth && !hidesUsage && (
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

const lacks = (chips: readonly NodeChip[], chip: NodeChip): boolean =>
  !chips.some((one) => chipText(one) === chipText(chip));

function Chips({ host }: Pick<PlacedNodeProps, "host">): ReactNode {
  const was = useSceneBefore()?.hosts[host.id];
  const showsZones = useMapDetails(({ zones }) => zones);
  // The zone's frame already has the name.
  const chipsOf = ({ node, zone }: HostView): readonly NodeChip[] =>
    (node?.chips ?? []).filter(({ effect, value }) => effect || !showsZones || !zone || value !== zone);
  const chips = chipsOf(host);
  const before = was ? chipsOf(was) : chips;
  const gone = before.slice(0, MAX_CHIPS).filter((chip) => lacks(chips, chip));
  const rest = chips.slice(MAX_CHIPS);
  return (
    <>
      {[...gone, ...chips.slice(0, MAX_CHIPS)].map((chip) => {
        const change = gone.includes(chip) ? "gone" : lacks(before, chip) ? "new" : undefined;
        const [Icon, hook] = chip.effect
          ? [Ban, { "data-taint": chip.key }]
          : [Tag, { "data-label": chip.key }];
        return (
          <Card
            key={chipText(chip)}
            as="p"
            className="placed-chip"
            change={change}
            {...(change !== "gone" && hook)}
          >
            <Icon size="1em" aria-hidden />
            {chipText(chip)}
          </Card>
        );
      })}
      {rest.length > 0 && <p title={rest.map(chipText).join(", ")}>{text.stage.more(rest.length)}</p>}
    </>
  );
}

interface RejectionProps {
  readonly verdict: Verdict;
  /** The drawn nodes, if the verdict is that of them all. A master that is not drawn may have another. */
  readonly commonTo?: readonly HostView[];
}

export function Rejection({ verdict, commonTo }: RejectionProps): ReactNode {
  const { onEveryNode, onEveryWorker } = objectsMessages().nodes;
  const onAll = commonTo?.every(({ kind }) => kind === "worker") ? onEveryWorker : onEveryNode;
  const reason = verdictText(verdict);
  return (
    <p className="rejection" data-rejection={commonTo ? "" : verdict.node} title={verdict.reason}>
      <X size="1em" aria-hidden />
      <span>{withWholeNames(commonTo ? onAll(reason) : reason)}</span>
    </p>
  );
}

export function PlacedNode(props: PlacedNodeProps): ReactNode {
  const { host, pods, gone, places, densities, resources, differences, nominee, verdict, storage } = props;
  const { node } = host;
  const { listed: folders = [], more = 0 } = storage?.folders.get(host.id) ?? {};
  const joined = new Set(storage?.all.flatMap(({ view }) => view.mounts.map(({ uid }) => uid)));
  return (
    <Machine host={host} nodeStatus="always" className="placed-node">
      {node &&
        resources.map((resource) => (
          <Bars key={resource} host={host} node={node} pods={pods} resource={resource} />
        ))}
      <PlacedPods
        pods={[...gone, ...pods].toSorted((a, b) => a.slot - b.slot)}
        places={places}
        densities={densities}
        resources={resources}
        differences={differences}
        joined={joined}
      />
      {folders.map((folder) => (
        <StorageCard key={folder.view.id} storage={folder} />
      ))}
      {more > 0 && <p>{objectsMessages().disks.moreFolders(more)}</p>}
      {nominee && (
        <Card as="p" isActing className="truncate px-[0.4em] font-semibold">
          {objectsMessages().nodes.nominated(nominee.shortName)}
        </Card>
      )}
      {verdict && !nominee && <Rejection verdict={verdict} />}
      <Chips host={host} />
    </Machine>
  );
}
