/** The eviction manager's choice: the available memory, and the pods in the order of eviction. */
import type { ReactNode } from "react";
import type { CandidateView, EvictionView } from "../../../../../scene/inside/kubelet-types";
import { insideMessages } from "../../../../i18n/inside";
import { StationBox, useStation } from "../station";
import { mebibytes } from "./topic-stations";

const CRITERIA = ["exceeds", "priority", "excess"] as const;

interface RowProps {
  readonly pod: CandidateView;
  readonly rank: number;
  readonly decidedBy: EvictionView["decidedBy"];
}

function Row({ pod: { name, qosClass, usage, request, priority }, rank, decidedBy }: RowProps): ReactNode {
  const { table } = insideMessages().kubeletTopics;
  const isAbove = usage > request;
  const values = {
    exceeds: isAbove ? table.yes : table.no,
    priority,
    excess: `${isAbove ? "+" : "−"}${mebibytes(Math.abs(usage - request))}`,
  };
  return (
    <tr data-evicted={rank === 0}>
      <th scope="row">
        <code title={name}>{name}</code> {rank === 0 && <strong>{table.evicted}</strong>}
      </th>
      <td>{qosClass}</td>
      <td>{mebibytes(usage)}</td>
      <td>{mebibytes(request)}</td>
      {CRITERIA.map((id) => (
        <td key={id}>{id === decidedBy && rank < 2 ? <mark>{values[id]}</mark> : values[id]}</td>
      ))}
    </tr>
  );
}

export function EvictionDrawing({ eviction }: { readonly eviction: EvictionView }): ReactNode {
  const { kubeletTopics, frame } = insideMessages();
  const { table, available: describeAvailable, simplified } = kubeletTopics;
  const { available, threshold, ranking, total, decidedBy } = eviction;
  const { isReached } = useStation("rank");
  return (
    <div className="topic" data-topic="eviction">
      <StationBox id="pressure">
        <p>{describeAvailable(mebibytes(available), mebibytes(threshold))}</p>
      </StationBox>
      <StationBox id="rank">
        {isReached && (
          <div className="overflow-x-auto" role="group" aria-label={table.label} tabIndex={0}>
            <table>
              <thead>
                <tr>
                  {table.facts.map((title) => (
                    <th key={title} scope="col">
                      <small>{title}</small>
                    </th>
                  ))}
                  {CRITERIA.map((id, at) => (
                    <th key={id} scope="col">
                      {at + 1}. {table.criteria[id]}
                    </th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {ranking.map((pod, rank) => (
                  <Row key={pod.uid} pod={pod} rank={rank} decidedBy={decidedBy} />
                ))}
              </tbody>
            </table>
          </div>
        )}
        {isReached && total > ranking.length && <small>{frame.more(total - ranking.length)}</small>}
      </StationBox>
      <small>{simplified.eviction}</small>
    </div>
  );
}
