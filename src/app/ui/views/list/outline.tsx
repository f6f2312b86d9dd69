/** Everything the graph shows, as a list with the same actions: for small screens, big zoom and screen readers. */
import { MoreHorizontal } from "lucide-react";
import { memo } from "react";
import type { MouseEvent, ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { ComponentIcon } from "../../core/components/component-icon";
import { Button } from "../../core/components/button";
import { FaultSigns } from "../../core/components/fault-signs";
import { outlineMessages } from "../../../i18n/outline";
import { capacityText, chipText, requestsText, RESOURCES, verdictText } from "../../../i18n/placement";
import { serviceStatusText } from "../../../i18n/service-status";
import { text } from "../../../i18n/text";
import { viewMessages } from "../../../i18n/views";
import { isUnschedulable, useShowsCapacity } from "../../core/settings/capacity";
import { cordonText, useCordon } from "../shared/kit/machine-state";
import { currentLists, currentScene, listsOf, sceneOf, useCluster } from "../../core/scene/cluster-store";
import type { Entity } from "../../core/navigation/entity-mark";
import { openMenu, select } from "../../core/navigation/navigation";
import { useUi } from "../../core/settings/ui-store";
import { userServices } from "../../core/scene/user-services";
import { useRejection, VerdictLoader } from "../shared/verdicts";
import type { HostView, PodView, ProcessView } from "../../../worker/protocol/protocol";
import { isPodVisible, useVisibility } from "../shared/pod-visibility";
import { useVoterCount } from "../shared/quorum";
import { MAX_ROWS, Table } from "./table";
import { isManaged } from "../../core/settings/map-details";
import { isProviderMachine, runsWorkloads } from "../../../../shared/contracts/machine-roles";

function openFrom(event: MouseEvent<HTMLElement>, entity: Entity): void {
  const box = event.currentTarget.getBoundingClientRect();
  openMenu(entity, box.left, box.bottom);
}

function ActionsCell({ entity, name }: { readonly entity: Entity; readonly name: string }): ReactNode {
  return (
    <td className="last">
      <Button
        icon
        label={outlineMessages().actionsFor(name)}
        onClick={(event) => {
          select(entity);
          openFrom(event, entity);
        }}
      >
        <MoreHorizontal size={16} />
      </Button>
    </td>
  );
}

/** A worker's requests, taints and labels, and the scheduler's reason for rejecting it. */
function Placement({ host: { id, node } }: { readonly host: HostView }): ReactNode {
  const showsCapacity = useShowsCapacity();
  const verdict = useRejection(id);
  return (
    <div className="grid wrap-anywhere">
      {node &&
        showsCapacity &&
        RESOURCES.map((resource) => (
          <span key={resource} data-capacity={`${id}/${resource}`}>
            {text.placement.requested(text.placement[resource], capacityText(node, resource))}
          </span>
        ))}
      {node?.chips?.map((chip) => (
        <span
          key={chipText(chip)}
          data-taint={chip.effect ? chip.key : undefined}
          data-label={chip.effect ? undefined : chip.key}
        >
          {chipText(chip)}
        </span>
      ))}
      {verdict && (
        <b className="text-bad" data-rejection={id}>
          {verdictText(verdict)}
        </b>
      )}
    </div>
  );
}

const HostRow = memo(function HostRow({ id }: { readonly id: string }): ReactNode {
  const host = useCluster((state) => sceneOf(state)?.hosts[id]);
  const truth = useUi((state) => state.truth);
  const showsVersions = useCluster((state) => sceneOf(state)?.health.versions !== undefined);
  const mode = useCluster((state) => sceneOf(state)?.controlPlane);
  const cordon = useCordon(id);
  if (!host) return null;
  const word = host.node?.word ?? "Unknown";
  return (
    <tr data-host={id} data-believed={word} data-actual={host.powered ? "on" : "off"}>
      <th scope="row">{id}</th>
      <td>
        {isProviderMachine(host.kind, mode) ? text.stage.managed : word}
        {cordon && `, ${cordonText(cordon)}`}
        {host.operation && `, ${text.masters.operations[host.operation]}`}
      </td>
      {truth && (
        <td>
          {host.powered ? outlineMessages().on : outlineMessages().off}
          <div className="grid">
            <FaultSigns faults={host.faults ?? []} showLabels />
            {host.diskSlowdown !== undefined && text.stage.slowDisk(host.diskSlowdown)}
          </div>
        </td>
      )}
      <td className="own-line">
        <div className="flex flex-wrap gap-1">
          {host.processes.map((process) => (
            <Button
              key={process.id}
              tone="filled"
              data-process={process.id}
              data-actual={process.frozen ? "frozen" : process.alive ? "on" : "off"}
              onClick={(event) => openFrom(event, { kind: "process", id: process.id })}
            >
              <ComponentIcon name={process.name} />
              {process.name}
              {process.role !== "none" &&
                process.role !== "active" &&
                process.role !== "learner" &&
                `: ${viewMessages().roles[process.role]}`}
              {process.name === "etcd" && host.learner && `: ${text.masters.copied(host.learner.percent)}`}
              {showsVersions && process.name === "kubelet" && ` ${host.node?.version ?? ""}`}
              {showsVersions && process.name === "kube-apiserver" && ` ${host.apiServerVersion ?? ""}`}
              {process.stopping && ` (${text.stage.stopping})`}
              {truth && process.frozen && ` (${text.stage.frozen})`}
              {truth &&
                !process.alive &&
                ` (${text.stage[process.stopped ? "notStarted" : inactiveState(process)]})`}
            </Button>
          ))}
        </div>
        {runsWorkloads(host.kind, mode) && <Placement host={host} />}
      </td>
      <ActionsCell entity={{ kind: "host", id }} name={id} />
    </tr>
  );
});

function Quorum(): ReactNode {
  const voters = useVoterCount();
  const quorum = voters > 0 && text.masters.quorum(voters);
  return quorum && <p className="text-mut">{quorum}</p>;
}

function HostTable({ title, ids }: { readonly title: string; readonly ids: readonly string[] }): ReactNode {
  const truth = useUi((state) => state.truth);
  return (
    <Table
      title={title}
      count={ids.length}
      columns={[
        outlineMessages().name,
        outlineMessages().believed,
        truth && outlineMessages().actual,
        outlineMessages().processes,
      ]}
      ownLine={outlineMessages().processes}
    >
      {ids.slice(0, MAX_ROWS).map((id) => (
        <HostRow key={id} id={id} />
      ))}
    </Table>
  );
}

const WorkloadRow = memo(function WorkloadRow({ id }: { readonly id: string }): ReactNode {
  const workload = useCluster((state) => sceneOf(state)?.workloads[id]);
  const truth = useUi((state) => state.truth);
  if (!workload) return null;
  const { cron, want, believedReady, reallyReady } = workload;
  return (
    <tr data-workload={id}>
      <th scope="row">{workload.name}</th>
      <td>{cron?.schedule ?? want}</td>
      <td>{cron ? text.ledger.activeJobs(cron.activeJobs) : believedReady}</td>
      {truth && <td>{!cron && reallyReady}</td>}
      <ActionsCell entity={{ kind: "workload", id }} name={workload.name} />
    </tr>
  );
});

function WorkloadTable(): ReactNode {
  const ids = useCluster((state) => listsOf(state).workloads);
  const truth = useUi((state) => state.truth);
  return (
    <Table
      title={outlineMessages().workloads}
      columns={[
        outlineMessages().name,
        outlineMessages().want,
        outlineMessages().believed,
        truth && outlineMessages().actual,
      ]}
    >
      {ids.map((id) => (
        <WorkloadRow key={id} id={id} />
      ))}
    </Table>
  );
}

/** Lists the user's Services. Renders nothing if there are none. */
function ServiceTable(): ReactNode {
  const services = useCluster(useShallow((state) => userServices(sceneOf(state)?.services ?? {})));
  if (services.length === 0) return null;
  return (
    <Table
      title={text.services.title}
      count={services.length}
      columns={[
        outlineMessages().name,
        outlineMessages().namespace,
        text.services.type,
        text.services.reaches,
      ]}
    >
      {services.slice(0, MAX_ROWS).map((service) => (
        <tr key={service.id} data-service={service.id}>
          <th scope="row">{service.name}</th>
          <td>{service.namespace}</td>
          <td>{service.type}</td>
          <td>{serviceStatusText(service)}</td>
          <ActionsCell entity={{ kind: "service", id: service.id }} name={service.name} />
        </tr>
      ))}
    </Table>
  );
}

const PolicyRow = memo(function PolicyRow({ id }: { readonly id: string }): ReactNode {
  const policy = useCluster((state) => sceneOf(state)?.policies[id]);
  if (!policy) return null;
  return (
    <tr>
      <th scope="row">{policy.name}</th>
      <td>{policy.namespace}</td>
      <td>{policy.pods.length}</td>
      <ActionsCell entity={{ kind: "policy", id }} name={policy.name} />
    </tr>
  );
});

/** Lists the NetworkPolicies. Renders nothing if there are none. */
function PolicyTable(): ReactNode {
  const ids = useCluster((state) => listsOf(state).policies);
  if (ids.length === 0) return null;
  return (
    <Table
      title={outlineMessages().policies}
      columns={[outlineMessages().name, outlineMessages().namespace, outlineMessages().pods]}
    >
      {ids.slice(0, MAX_ROWS).map((id) => (
        <PolicyRow key={id} id={id} />
      ))}
    </Table>
  );
}

const PodRow = memo(function PodRow({
  pod,
  truth,
  hidden,
}: {
  readonly pod: PodView;
  readonly hidden: boolean;
  readonly truth: boolean;
}): ReactNode {
  const key = `${pod.namespace}/${pod.name}`;
  const requests = isUnschedulable(pod) && requestsText(pod);
  return (
    <tr
      hidden={hidden}
      data-pod={key}
      data-believed={pod.recorded ? pod.status : ""}
      data-actual={pod.actual}
      data-revision={pod.revision}
    >
      <th scope="row" className="own-line">
        {pod.name}
      </th>
      <td>{pod.node || outlineMessages().none}</td>
      <td>
        {pod.recorded ? pod.status : pod.isStatic ? text.diagnosis.staticPod : text.pod.words.orphan}
        {pod.revision && `, ${text.revisions.long[pod.revision]}`}
        {requests && <div>{text.placement.requests(requests)}</div>}
      </td>
      {truth && <td>{viewMessages().really[pod.actual]}</td>}
      <ActionsCell entity={{ kind: "pod", id: pod.uid }} name={pod.name} />
    </tr>
  );
});

function PodTable(): ReactNode {
  const hosts = useCluster((state) => listsOf(state).workers);
  const masters = useCluster((state) => listsOf(state).masters);
  const scene = useCluster(sceneOf);
  const visibility = useVisibility();
  useCluster((state) => state.frame);
  const truth = useUi((state) => state.truth);
  const { podsOf } = currentLists();
  const all = ["", ...masters, ...hosts].flatMap((host) => podsOf[host] ?? []);
  const isVisible = (pod: PodView): boolean => isPodVisible(pod, scene, visibility);
  const visible = all.filter(isVisible);
  const hidden = all.filter((pod) => !isVisible(pod));
  const pods = [...visible, ...hidden].slice(0, MAX_ROWS);
  const count = visible.length;
  return (
    <Table
      title={outlineMessages().pods}
      count={count}
      columns={[
        outlineMessages().name,
        outlineMessages().node,
        outlineMessages().believed,
        truth && outlineMessages().actual,
      ]}
      ownLine={outlineMessages().name}
    >
      {pods.map((pod) => (
        <PodRow key={pod.uid} pod={pod} truth={truth} hidden={!isVisible(pod)} />
      ))}
    </Table>
  );
}

function VolumeTable(): ReactNode {
  const ids = useCluster((state) => listsOf(state).volumes);
  useCluster((state) => state.frame);
  if (ids.length === 0) return null;
  const scene = currentScene();
  return (
    <Table
      title={text.volume.title}
      count={ids.length}
      columns={[outlineMessages().name, text.volume.size, text.volume.state]}
    >
      {ids.slice(0, MAX_ROWS).map((id) => {
        const volume = scene?.volumes[id];
        if (!volume) return null;
        const { name, size, state, pod, node, why } = volume;
        const word = text.volume.states[state](scene.pods[pod]?.name ?? "", node);
        return (
          <tr key={id} data-volume={`${volume.namespace}/${name}`}>
            <th scope="row">{name}</th>
            <td>{size}</td>
            <td>{why === "" ? word : `${word}: ${why}`}</td>
            <ActionsCell entity={{ kind: "volume", id }} name={name} />
          </tr>
        );
      })}
    </Table>
  );
}

/** The skip link cannot pass on the focus while the list's code is loading. */
function takeFocusFromSkipLink(outline: HTMLElement | null): void {
  if (document.activeElement?.matches(".skip")) outline?.focus();
}

export function Outline(): ReactNode {
  const masters = useCluster((state) => listsOf(state).masters);
  const workers = useCluster((state) => listsOf(state).workers);
  const truth = useUi((state) => state.truth);
  const showsMasters = !useCluster(isManaged) || truth;
  return (
    <section
      ref={takeFocusFromSkipLink}
      id="outline"
      className="h-full overflow-auto px-5 pb-6"
      aria-label={outlineMessages().title}
      tabIndex={-1}
    >
      <VerdictLoader />
      <WorkloadTable />
      <ServiceTable />
      <PolicyTable />
      {showsMasters && <HostTable title={text.outline.masters} ids={masters} />}
      {showsMasters && <Quorum />}
      <HostTable title={text.outline.workers} ids={workers} />
      <PodTable />
      <VolumeTable />
    </section>
  );
}

const inactiveState = ({ waitsFor, starting }: ProcessView): "waits" | "starting" | "down" =>
  waitsFor ? "waits" : starting ? "starting" : "down";
