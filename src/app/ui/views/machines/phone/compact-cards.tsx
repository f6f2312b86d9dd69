/** The machines of the compact map, with their components and pods. */
import { memo, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";
import { text } from "../../../../i18n/text";
import type { ProcessView } from "../../../../worker/protocol/protocol";
import { Crown } from "../../../core/components/glyphs";
import { symbolMark } from "../../../core/navigation/entity-mark";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { useUi } from "../../../core/settings/ui-store";
import { useInstance } from "../../loops/use-instance";
import { Card } from "../../shared/kit/card";
import { gonePods, useSceneBefore } from "../../shared/kit/changes";
import { Machine } from "../../shared/kit/machine";
import { isRunning } from "../../shared/kit/machine-state";
import { StartupTaint } from "../../shared/kit/machine-status";
import { Pod } from "../../shared/kit/pod";
import { useShowsNamespaces } from "../../shared/kit/pod-namespaces";
import { ZoneLabel } from "../../shared/kit/zone-label";
import { useVisiblePods } from "../../shared/pod-visibility";
import { useHost, useSelected, useTruth } from "../../shared/use-scene";
import { Capacity } from "../cards/capacity";
import { HostTimer } from "../cards/host-timer";
import { NodeChips } from "../cards/node-chips";
import {
  isStopped,
  processAttributes,
  processDisplayName,
  summaryAttributes,
  transitionText,
} from "../cards/process-attributes";
import { VerdictNote } from "../cards/verdicts";
import { MachineVersion } from "../cards/version-label";
import { MASTER_PARTS, NODE_PARTS } from "../layout/card-plans";
import { PodStack } from "../pods/pod-stack";
import { VolumesOf } from "../volumes/volumes";

/** A `line` is one of many workers: it has a bar for its pods, and only its stopped components. */
export type Level = "card" | "name" | "square" | "bar" | "line";

/** Further pods without a node are counted. */
const MAX_WAITING = 4;

interface PartProps {
  readonly process: ProcessView;
  /** Its machine is down, which explains the component's state. */
  readonly isOff?: boolean;
  /** It stands for all instances of the component. */
  readonly isSummary?: boolean;
}

function Part({ process, isOff = false, isSummary = false }: PartProps): ReactNode {
  const truth = useTruth();
  const isDead = truth && isStopped(process);
  const stateOf = (one: ProcessView): string => `${truth && isStopped(one)} ${one.role === "leading"}`;
  const was = useSceneBefore()?.hosts[process.host]?.processes.find(({ id }) => id === process.id);
  const isSelected = useSelected("process", process.id);
  const isAbsent = isDead && (isOff || (process.stopped ?? process.starting) === true);
  const note = isOff
    ? ""
    : isDead && process.frozen
      ? text.stage.frozen
      : process.role === "learner"
        ? text.masters.learner
        : transitionText(process);
  return (
    <Card
      as="button"
      {...processAttributes(process, isDead, isSelected)}
      {...(isSummary && summaryAttributes(process, isDead))}
      className="compact-part"
      data-slot={isDead && process.stopped ? process.id : undefined}
      isInactive={isAbsent}
      isFailing={isDead && !isAbsent}
      isSelected={isSelected}
      change={was && !isOff && stateOf(was) !== stateOf(process) ? "changed" : undefined}
    >
      {processDisplayName(process.name)}
      {process.role === "leading" && !isDead && !isSummary && (
        <span className="lead">
          <Crown size={14} />
        </span>
      )}
      {note && <small>{note}</small>}
    </Card>
  );
}

function ProviderPart({ name }: { readonly name: string }): ReactNode {
  const process = useInstance(name);
  return process && <Part process={process} isSummary />;
}

/** A managed control plane, with each component drawn once. */
export const CompactProvider = (): ReactNode => (
  <Card
    as="section"
    surface="zone"
    className="compact-parts"
    aria-label={text.stage.controlPlane}
    data-provider
  >
    {MASTER_PARTS.map((name) => (
      <ProviderPart key={name} name={name} />
    ))}
  </Card>
);

/** An empty `host` selects the pods without a node. A pod keeps its slot, and so does one that the step has deleted. */
export function CompactPods({ host, level }: { readonly host: string; readonly level: Level }): ReactNode {
  const truth = useTruth();
  const showsNamespace = useShowsNamespaces();
  const pods = useVisiblePods(host).filter(({ recorded }) => truth || recorded);
  const before = useSceneBefore();
  const gone = useCluster(
    useShallow((state) =>
      gonePods(before, sceneOf(state)).filter((pod) => pod.node === host && !isInSystemNamespace(pod)),
    ),
  );
  if (level === "bar" || level === "line") return <PodStack pods={pods} single />;
  const all = [...pods, ...gone].slice(0, host ? undefined : MAX_WAITING);
  const cells = new Map<number, (typeof pods)[number]>();
  // System pods have high slots, and a successor may have taken the slot of a deleted pod.
  for (const pod of all)
    if (host && !isInSystemNamespace(pod) && !cells.has(pod.slot)) cells.set(pod.slot, pod);
  const slots = Array.from({ length: Math.max(-1, ...cells.keys()) + 1 }, (_, slot) => cells.get(slot));
  return (
    <div className="compact-pods" data-level={level}>
      {[...slots, ...all.filter((pod) => cells.get(pod.slot) !== pod)].map((pod, at) =>
        pod ? (
          <Pod
            key={pod.uid}
            pod={pod}
            level={level}
            isGone={gone.includes(pod)}
            detail={showsNamespace && pod.namespace}
          />
        ) : (
          <span key={at} />
        ),
      )}
      {pods.length > all.length && <b>{text.stage.more(pods.length - all.length)}</b>}
    </div>
  );
}

interface CompactNodeProps {
  readonly id: string;
  /** Undefined for a master that runs none of the users' pods. */
  readonly level?: Level;
}

export const CompactNode = memo(function CompactNode({ id, level }: CompactNodeProps): ReactNode {
  const [host, truth] = [useHost(id), useTruth()];
  const isTraced = useUi((state) => state.explained?.request !== undefined);
  if (!host) return null;
  const isOff = truth && !isRunning(host);
  const isShown = (part: ProcessView): boolean =>
    (level !== "line" && part.name !== "containerd") || (truth && !isOff && isStopped(part));
  const partsOf = (names: readonly string[]): ReactNode =>
    names
      .flatMap((name) => host.processes.filter((part) => part.name === name && isShown(part)))
      .map((part) => <Part key={part.id} process={part} isOff={isOff} />);
  return (
    <Machine
      host={host}
      density="brief"
      nodeStatus="always"
      detail={
        <>
          <ZoneLabel host={id} />
          <StartupTaint host={host} />
        </>
      }
    >
      <MachineVersion host={host} withApi={host.kind === "master"} />
      <div className="compact-columns">
        {host.kind === "master" && (
          <div className="compact-parts">
            {partsOf(MASTER_PARTS)}
            {!level && <CompactPods host={id} level="name" />}
          </div>
        )}
        {level && (
          <div className="compact-parts">
            {partsOf(NODE_PARTS)}
            {isTraced && (
              <Card
                as="button"
                className="compact-part"
                data-entity={symbolMark("rules", id)}
                data-rules={id}
                aria-label={text.stage.rulesOf(id)}
              >
                {text.stage.rules}
              </Card>
            )}
            <CompactPods host={id} level={level} />
            <VolumesOf host={id} />
          </div>
        )}
      </div>
      {level && (
        <>
          <span className="timer">
            <HostTimer host={host} />
          </span>
          <Capacity host={host} isShort />
          {host.node?.chips && <NodeChips chips={host.node.chips} area={0} />}
          <VerdictNote host={id} />
        </>
      )}
    </Machine>
  );
});
