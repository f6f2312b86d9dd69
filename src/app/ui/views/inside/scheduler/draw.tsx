/** Inside view of the scheduler: its queues, and a table of nodes for the pod being scheduled. */
import { useContext } from "react";
import type { ReactNode } from "react";
import { NameChip } from "../../../core/components/chip";
import type { AttemptView, QueuesView, SchedulerPicture } from "../../../../../scene/inside/scheduler-types";
import type { InsideView } from "../../../../../scene/inside/types";
import { insideMessages } from "../../../../i18n/inside";
import type { Drawing } from "../drawing";
import { TruncatedList, RoundChips } from "../lists";
import { Arrow, Heading, StationBox, StationContext, useStation } from "../station";
import { amountText, NodeRows, pluginName } from "./rows";
import "./scheduler.css";
import { stationsOf } from "./stations";

const Pods = ({ queue }: { readonly queue: QueuesView["active"] | undefined }): ReactNode =>
  queue && (
    <TruncatedList max={queue.count > 2 ? 1 : 2} total={queue.count}>
      {queue.names.map((name, i) => (
        <NameChip key={i} title={name}>
          {name}
        </NameChip>
      ))}
    </TruncatedList>
  );

function Queues({ picture: { attempt, queues: now } }: { readonly picture: SchedulerPicture }): ReactNode {
  const words = insideMessages().scheduler;
  // While narrating a round, show the queues as they were then.
  const isNarrating = useContext(StationContext).current !== undefined;
  const queues = isNarrating ? attempt?.queues : now;
  return (
    <StationBox id="queue" className="queues">
      {isNarrating && <NameChip data-lit>{attempt?.pod}</NameChip>}
      <Pods queue={queues?.active} />
      {!isNarrating && queues?.active.count === 0 && <small>{words.empty}</small>}
      {(["backoff", "unschedulable"] as const).map((name) => (
        <div key={name} data-queue={name} data-empty={!queues?.[name].count}>
          <Heading {...words.queues[name]} />
          <Pods queue={queues?.[name]} />
        </div>
      ))}
    </StationBox>
  );
}

function Column({ id, children }: { readonly id: string; readonly children?: ReactNode }): ReactNode {
  const { title, term, marks } = useStation(id);
  return (
    <h3 className="heading" {...marks}>
      {title} <small>{children || term}</small>
    </h3>
  );
}

function Table({ attempt }: { readonly attempt: AttemptView | undefined }): ReactNode {
  const words = insideMessages().scheduler;
  const requests = (["cpu", "memory"] as const).flatMap((of) =>
    attempt?.requests[of] ? amountText(of, attempt.requests[of]) : [],
  );
  const plugins = attempt?.plugins ?? [];
  return (
    <div className="nodes">
      {attempt && (
        <p>
          <NameChip as="b" data-lit>
            {attempt.pod}
          </NameChip>{" "}
          {words.requests(requests.join(", "))}
        </p>
      )}
      <div className="columns">
        <Column id="filter" />
        <Column id="score">
          {plugins.length > 0 &&
            plugins.map(({ name, weight }) => (
              <i key={name} title={name}>
                {pluginName(name)}
                {weight > 1 && ` ×${weight}`}
              </i>
            ))}
        </Column>
        <Column id="bind" />
      </div>
      {attempt && <NodeRows attempt={attempt} />}
    </div>
  );
}

export function drawScheduler(view: InsideView<SchedulerPicture>): Drawing {
  const words = insideMessages().scheduler;
  const { attempt, rounds } = view.picture;
  return {
    stations: stationsOf(attempt, view.round?.state === "broken"),
    idle: words.captions.idle,
    picture: (
      <>
        <div className="stations scheduling">
          <Queues picture={view.picture} />
          <Arrow to="filter" />
          <Table attempt={attempt} />
        </div>
        <RoundChips
          view={view}
          title={words.rounds}
          rounds={rounds.map(({ id, at, pod, node }) => ({ id, at, label: `${pod}: ${node || words.none}` }))}
        />
      </>
    ),
  };
}
