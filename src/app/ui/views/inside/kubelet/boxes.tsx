/** The four columns of the kubelet's loop. */
import { clsx } from "clsx";
import { useContext } from "react";
import type { ReactNode } from "react";
import type {
  KubeletPicture,
  PodLine,
  PodSyncView,
  StepId,
  StepView,
} from "../../../../../scene/inside/kubelet-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { styleVars } from "../../../core/components/style-vars";
import { NameChip } from "../../../core/components/chip";
import { insideMessages } from "../../../../i18n/inside";
import { formatShortDuration } from "../../../../i18n/span";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { Value } from "../../shared/kit/card";
import { Pod } from "../../shared/kit/pod";
import { Name } from "../../shared/kit/text";
import { TruncatedList, showRound } from "../lists";
import { Box, Heading, StateSign, StationBox, StationContext, useShowsDetails, useStation } from "../station";

/** On a phone, a static pod's name is wider than its box. */
const WRAPPED = "max-sm:block! max-sm:whitespace-normal!";

export interface KubeletProps {
  readonly view: InsideView<KubeletPicture>;
}

interface PodChipProps {
  readonly line: PodLine;
  readonly note?: string | undefined;
  /** Replaces the opening of the inspector. */
  readonly onClick?: (() => void) | undefined;
}

/** A pod that the scene lacks, such as a static one, has only its name. */
function PodChip({ line: { uid, name }, note, onClick }: PodChipProps): ReactNode {
  const pod = useCluster((state) => sceneOf(state)?.pods[uid]);
  // Without the details, the round's pod is enough.
  const className = useShowsDetails() ? undefined : "extra";
  const action = onClick && { onClick, "data-entity": undefined };
  if (pod) return <Pod pod={pod} level="name" className={className} badge={note} {...action} />;
  return (
    <NameChip
      as={onClick ? "button" : "span"}
      className={clsx("text-left", className)}
      title={name}
      {...action}
    >
      {name} {note}
    </NameChip>
  );
}

/** System pods are listed only with the details. */
function PodList({
  max,
  chips,
}: {
  readonly max: number;
  readonly chips: readonly PodChipProps[];
}): ReactNode {
  const showsDetails = useShowsDetails();
  const listed = chips.filter(({ line }) => showsDetails || !line.isSystem);
  return (
    <>
      {listed.slice(0, max).map((chip) => (
        <PodChip key={chip.line.uid} {...chip} />
      ))}
      {listed.length > max && (
        <small className={showsDetails ? undefined : "extra"}>
          {insideMessages().frame.more(listed.length - max)}
        </small>
      )}
    </>
  );
}

export function DesiredPodsBox({ view }: KubeletProps): ReactNode {
  const { sync, wanted } = view.picture;
  const chips = wanted.map((line) => ({
    line,
    onClick: line.round === undefined ? undefined : () => showRound(view, line.round),
  }));
  return (
    <StationBox id="should">
      {sync && (
        <NameChip data-lit className={WRAPPED} title={sync.name}>
          {sync.why === "deleted" || sync.why === "ended" ? <s>{sync.name}</s> : sync.name}
        </NameChip>
      )}
      <PodList max={5} chips={chips} />
    </StationBox>
  );
}

function Step({
  step: { id, reason, left },
  hasTerm,
}: {
  readonly step: StepView;
  readonly hasTerm: boolean;
}): ReactNode {
  const { title, term, state, marks, card, isReached } = useStation(id);
  const needsAttention = card.isActing === true || card.isFailing === true;
  return (
    <li {...marks}>
      <StateSign state={state} />
      {title}
      {(hasTerm || needsAttention) && (
        <small className={needsAttention ? undefined : "extra truncate"} title={term}>
          {isReached && left !== undefined && `${formatShortDuration(left)} `}
          {(isReached && reason) || term}
        </small>
      )}
    </li>
  );
}

const MAX_STEPS_WITH_TERMS = 6;

/** The round's steps, without those that plain terms omit. */
export function useShownSteps(sync: PodSyncView | undefined): readonly StepView[] {
  const { stations } = useContext(StationContext);
  return sync?.steps.filter((step) => stations.some(({ id }) => id === step.id)) ?? [];
}

export function SyncStepsBox({
  view: {
    component,
    picture: { sync },
  },
}: KubeletProps): ReactNode {
  const { gap, noGap } = insideMessages().kubelet;
  const { current, showsDetails } = useContext(StationContext);
  const steps = useShownSteps(sync);
  return (
    <Box className="sync-steps" isActing={steps.some(({ id }) => id === current?.id)}>
      <Heading {...gap} {...(component === "containerd" && { term: "kubelet" })} />
      {sync?.steps.length === 0 && <small>{noGap}</small>}
      <ol>
        {steps.map((step) => (
          <Step key={step.id} step={step} hasTerm={showsDetails && steps.length <= MAX_STEPS_WITH_TERMS} />
        ))}
      </ol>
    </Box>
  );
}

/** Shows the sandbox as of the step being narrated. */
export function Sandbox({ sync: { name, before, after } }: { readonly sync: PodSyncView }): ReactNode {
  const words = insideMessages().kubelet;
  const { stations, current, isPlain } = useContext(StationContext);
  const remaining = current
    ? stations.slice(stations.indexOf(current) + 1).filter(({ caption }) => caption)
    : [];
  const asOf = (...steps: StepId[]): typeof after =>
    remaining.some(({ id }) => steps.some((step) => step === id)) ? before : after;
  const { ip } = asOf("sandbox", "teardown");
  const isCreated = current?.id === "sandbox" && ip !== before.ip;
  const isChanging = current?.id === "container" || current?.id === "signal";
  return (
    <Box
      surface="zone"
      className="sandbox"
      isInactive={ip === undefined}
      change={isCreated ? "new" : undefined}
    >
      <Name name={name} className={WRAPPED} title={name} />
      <small>{ip === undefined ? words.noSandbox : `${words.sandbox} ${ip}`}</small>
      {ip !== undefined && (
        <div>
          {!isPlain && <NameChip className="text-mut">pause</NameChip>}
          <TruncatedList max={3}>
            {asOf("image", "container", "signal").containers.map(({ name: own, state, pulled, exitCode }) => (
              <NameChip
                key={own}
                title={own}
                data-runs={state}
                style={styleVars({ "--pulled": pulled ?? 0 })}
              >
                <Value
                  isChanged={isChanging && state !== before.containers.find((one) => one.name === own)?.state}
                >
                  {pulled === undefined
                    ? `${own}${state === "exited" ? ` exit ${exitCode}` : ""}`
                    : `↓ ${pulled} % ${own}`}
                </Value>
              </NameChip>
            ))}
          </TruncatedList>
        </div>
      )}
    </Box>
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
    <StationBox id="runs" className={component === "containerd" ? "is-visited" : ""}>
      {isRuntimeDown && <strong>{words.down}</strong>}
      {sync && <Sandbox sync={sync} />}
      <PodList
        chips={running.map((line) => ({ line, note: line.containers > 0 ? undefined : words.empty }))}
        max={Math.max(1, 5 - (sync?.after.containers.length ?? 0) - Number(isRuntimeDown))}
      />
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
    <StationBox id="report">
      {sync && isShown && sync.report.state !== "gone" && (
        <div className="status-report">
          <Name name={sync.name} className={WRAPPED} title={sync.name} />
          <b>{sync.report.status.replaceAll(/(?<=[a-z])(?=[A-Z])/g, "\u200b")}</b>
          {sync.report.isReady ? words.ready : words.unready}
          {sync.report.state === "failed" && <strong>{words.unsent}</strong>}
        </div>
      )}
      {lease && (
        <div className={clsx("status-report", !lease.isLate && "extra")}>
          <Name name={host} title={host} />
          {words.alive}
          {lease.isLate ? <strong>{words.ago(lease.age)}</strong> : <small>{words.ago(lease.age)}</small>}
        </div>
      )}
    </StationBox>
  );
}
