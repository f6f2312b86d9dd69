/** The four columns of the kubelet's loop. */
import { useContext } from "react";
import type { ReactNode } from "react";
import type {
  KubeletPicture,
  PodSyncView,
  StepId,
  StepView,
} from "../../../../../scene/inside/kubelet-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { styleVars } from "../../../core/components/style-vars";
import { NameChip } from "../../../core/components/chip";
import { insideMessages } from "../../../../i18n/inside";
import { formatShortDuration } from "../../../../i18n/span";
import { TruncatedList, showRound } from "../lists";
import { Heading, StationBox, StationContext, useStation } from "../station";

export interface KubeletProps {
  readonly view: InsideView<KubeletPicture>;
}

interface PodListProps {
  readonly limit: number;
  /** System pods come last. */
  readonly pods: readonly { readonly isSystem: boolean }[];
  /** One element for each pod. */
  readonly children: readonly ReactNode[];
}

/** A truncated list in which system pods are shown and counted only with the details. */
function PodList({ limit, pods, children }: PodListProps): ReactNode {
  const { more } = insideMessages().frame;
  const userPods = pods.filter(({ isSystem }) => !isSystem).length;
  return (
    <>
      {children.slice(0, limit)}
      {pods.length > limit && <small className="detail">{more(pods.length - limit)}</small>}
      {userPods > limit && <small className="more-user-pods">{more(userPods - limit)}</small>}
    </>
  );
}

export function DesiredPodsBox({ view }: KubeletProps): ReactNode {
  const { sync, wanted } = view.picture;
  return (
    <StationBox id="should" className="pod-sync">
      {sync && (
        <NameChip data-lit title={sync.name}>
          {sync.why === "deleted" || sync.why === "ended" ? <s>{sync.name}</s> : sync.name}
        </NameChip>
      )}
      <PodList limit={5} pods={wanted}>
        {wanted.map(({ uid, name, isSystem, round }) => (
          <NameChip
            as="button"
            key={uid}
            type="button"
            title={name}
            data-minor={isSystem}
            disabled={round === undefined}
            onClick={() => showRound(view, round)}
          >
            {name}
          </NameChip>
        ))}
      </PodList>
    </StationBox>
  );
}

const SIGNS = { done: "✓", failed: "✕", waiting: "●", ahead: "○", skipped: "○" };

function Step({ step: { id, reason, left } }: { readonly step: StepView }): ReactNode {
  const { title, term, state, marks, isReached } = useStation(id);
  return (
    <li {...marks}>
      <span aria-hidden>{SIGNS[state]}</span>
      {title}
      <small title={term}>
        {isReached && left !== undefined && `${formatShortDuration(left)} `}
        {(isReached && reason) || term}
      </small>
    </li>
  );
}

export function SyncStepsBox({
  view: {
    component,
    picture: { sync },
  },
}: KubeletProps): ReactNode {
  const { gap, noGap } = insideMessages().kubelet;
  return (
    <div className="box pod-sync">
      <Heading {...gap} {...(component === "containerd" && { term: "kubelet" })} />
      {sync?.steps.length === 0 && <small>{noGap}</small>}
      <ol>
        {sync?.steps.map((step) => (
          <Step key={step.id} step={step} />
        ))}
      </ol>
    </div>
  );
}

/** Shows the sandbox as of the step being narrated. */
export function Sandbox({ sync: { name, before, after } }: { readonly sync: PodSyncView }): ReactNode {
  const words = insideMessages().kubelet;
  const { stations, current } = useContext(StationContext);
  const remaining = current
    ? stations.slice(stations.indexOf(current) + 1).filter(({ caption }) => caption)
    : [];
  const asOf = (...steps: StepId[]): typeof after =>
    remaining.some(({ id }) => steps.some((step) => step === id)) ? before : after;
  const { ip } = asOf("sandbox", "teardown");
  return (
    <div className="sandbox" data-exists={ip !== undefined}>
      <code title={name}>{name}</code>
      <small>{ip === undefined ? words.noSandbox : `${words.sandbox} ${ip}`}</small>
      {ip !== undefined && (
        <div>
          <NameChip data-minor>pause</NameChip>
          <TruncatedList max={3}>
            {asOf("image", "container", "signal").containers.map(({ name: own, state, pulled, exitCode }) => (
              <NameChip
                key={own}
                title={own}
                data-runs={state}
                style={styleVars({ "--pulled": pulled ?? 0 })}
              >
                {pulled === undefined
                  ? `${own}${state === "exited" ? ` exit ${exitCode}` : ""}`
                  : `↓ ${pulled} % ${own}`}
              </NameChip>
            ))}
          </TruncatedList>
        </div>
      )}
    </div>
  );
}

export function RunningPodsBox({
  view: {
    component,
    picture: { sync, running, isRuntimeDown },
  },
}: KubeletProps): ReactNode {
  const words = insideMessages().kubelet;
  return (
    <StationBox id="runs" className={component === "containerd" ? "pod-sync is-visited" : "pod-sync"}>
      {isRuntimeDown && <strong>{words.down}</strong>}
      {sync && <Sandbox sync={sync} />}
      <PodList
        pods={running}
        limit={Math.max(1, 5 - (sync?.after.containers.length ?? 0) - Number(isRuntimeDown))}
      >
        {running.map(({ uid, name, isSystem, containers }) => (
          <NameChip as="p" key={uid} data-minor={isSystem} data-runs={containers > 0 ? "running" : "missing"}>
            <code title={name}>{name}</code>
            {containers > 0 ? words.running : words.empty}
          </NameChip>
        ))}
      </PodList>
    </StationBox>
  );
}

export function StatusReportBox({
  view: {
    host,
    picture: { sync, lease },
  },
}: KubeletProps): ReactNode {
  const words = insideMessages().kubelet;
  const { current } = useContext(StationContext);
  // The kubelet also reports status while a step is waiting.
  const isShown = useStation("report").isReached || !current || current.state === "waiting";
  return (
    <StationBox id="report" className="pod-sync">
      {sync && isShown && sync.report.state !== "gone" && (
        <div className="grid">
          <code title={sync.name}>{sync.name}</code>
          <b>{sync.report.status.replaceAll(/(?<=[a-z])(?=[A-Z])/g, "\u200b")}</b>
          {sync.report.isReady ? words.ready : words.unready}
          {sync.report.state === "failed" && <strong>{words.unsent}</strong>}
        </div>
      )}
      {lease && (
        <div className="mt-auto grid">
          <code title={host}>{host}</code>
          {words.alive}
          {lease.isLate ? <strong>{words.ago(lease.age)}</strong> : <small>{words.ago(lease.age)}</small>}
        </div>
      )}
    </StationBox>
  );
}
