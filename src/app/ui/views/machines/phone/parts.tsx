/** The components on a phone's machine cards. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { useBoard, type BoardState } from "../../../core/session/board";
import { useNavigation } from "../../../core/navigation/navigation";
import { ComponentIcon } from "../../../core/components/component-icon";
import { Crown } from "../../../core/components/glyphs";
import { text } from "../../../../i18n/text";
import { useCluster } from "../../../core/scene/cluster-store";
import type { HostView } from "../../../../worker/protocol/protocol";
import { keepFocus } from "../cards/empty-slot";
import { isStopped, processAttributes, processDisplayName } from "../cards/process-attributes";
import { MASTER_PARTS, NODE_PARTS } from "../layout/card-plans";
import { ProcessBox } from "../cards/process-box";
import { useSelectedOf, useTruth } from "../../shared/use-scene";
import { isRunning } from "../../shared/kit/machine-state";
import { MemberValue } from "../etcd/member";

/** The characters that fit a master's card. */
const COPY_LETTERS = 15;

export function Etcd({ host }: { readonly host: HostView }): ReactNode {
  const truth = useTruth();
  const selected = useSelectedOf("process");
  const process = host.processes.find(({ name }) => name === "etcd");
  const { etcd } = host;
  if (!process) return null;
  const dead = truth && isStopped(process);
  if (process.stopping ?? (dead && !host.learner && (process.stopped ?? process.starting)))
    return <ProcessBox process={process} rect={undefined} form="small" />;
  const leads = !dead && etcd?.role === "leader";
  return (
    <button ref={keepFocus} type="button" {...processAttributes(process, dead, process.id === selected)}>
      <span className={clsx("named", leads && "lead")}>
        {leads ? <Crown /> : <ComponentIcon name="etcd" />}
        {dead && process.frozen
          ? `etcd ${text.stage.frozen}`
          : host.learner
            ? text.phone.etcd.learner
            : dead || !etcd
              ? text.phone.noEtcd
              : text.phone.etcd[etcd.role]}
      </span>
      {host.learner ? (
        <span>{host.learner.percent} %</span>
      ) : (
        <MemberValue host={host.id} letters={COPY_LETTERS} />
      )}
    </button>
  );
}

/** Names the master's acting component, or else the components that are leaders. */
export function MasterRole(props: { readonly host: HostView; readonly actor: string }): ReactNode {
  const { host, actor } = props;
  const acting = host.processes.find(({ id, name, alive }) => alive && id === actor && name !== "etcd");
  const leading = host.processes.filter(
    ({ name, role, alive }) => alive && role === "leading" && name !== "etcd",
  );
  const activity = host.operation
    ? text.masters.operations[host.operation]
    : acting && processDisplayName(acting.name);
  // Both texts share a cell, so that the card keeps its height while a component acts.
  return (
    <span className="duty">
      {leading.length > 0 && (
        <span className={clsx(activity && "invisible")}>
          {text.phone.leads(leading.map(({ name }) => processDisplayName(name)).join(", "))}
        </span>
      )}
      {activity && <b>{activity}</b>}
    </span>
  );
}

interface PartsProps {
  readonly parts: HostView["processes"];
  readonly etcd?: HostView["etcd"];
}

export function Parts({ parts, etcd }: PartsProps): ReactNode {
  const isEmpty = useCluster((state) => state.config.empty === true);
  return (
    parts.length > 0 && (
      <div className="parts" data-building={isEmpty || undefined}>
        {parts.map((process) => (
          <ProcessBox
            key={process.id}
            process={process}
            rect={undefined}
            form="small"
            etcd={process.name === "etcd" ? etcd : undefined}
          />
        ))}
      </div>
    )
  );
}

/** The ids of the machine's components that the lesson's step refers to. */
function namedParts(host: HostView, { components = [], pointed }: BoardState): readonly string[] {
  return host.processes
    .filter(({ id, name }) =>
      // As on the large stage, a master's node components appear only with their outline: they may be the answer.
      host.kind === "master" && NODE_PARTS.some((part) => part === name)
        ? pointed.includes(id)
        : components.some((place) => place.component === name && (place.host ?? host.id) === host.id),
    )
    .map(({ id }) => id);
}

/** Tapping a running machine expands its components. Until then, it shows those that are stopped or in a lesson. */
export function useParts(host: HostView | undefined): Record<"opened" | "inCard", HostView["processes"]> {
  const truth = useTruth();
  const parts =
    host && (isRunning(host) || !truth) ? host.processes.filter(({ name }) => name !== "etcd") : [];
  const named = useBoard(useShallow((state) => (host ? namedParts(host, state) : [])));
  // In a cluster that is being built, components keep the places of their slots.
  const isBuilding = useCluster((state) => state.config.empty === true);
  const others = parts.filter(
    ({ id, name }) =>
      !named.includes(id) &&
      !(isBuilding && (host?.kind === "worker" || MASTER_PARTS.some((part) => part === name))),
  );
  const isOpen = useNavigation(
    ({ selected }) => selected?.id === host?.id || others.some(({ id }) => id === selected?.id),
  );
  const showsStopped = truth && !isBuilding && !isOpen && !host?.operation;
  return {
    opened: isOpen ? others : [],
    inCard: parts.filter(
      (part) => !others.includes(part) || (showsStopped && (part.stopping ?? isStopped(part))),
    ),
  };
}
