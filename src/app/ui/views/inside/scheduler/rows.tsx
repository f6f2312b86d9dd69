/** The nodes of one scheduling attempt, with their filter results and scores. */
import type { ReactNode } from "react";
import type { AttemptView, DroppedRow, FeasibleNode } from "../../../../../scene/inside/scheduler-types";
import { insideMessages } from "../../../../i18n/inside";
import { withShortNames } from "../../../../i18n/short-names";
import { bytesText } from "../../../../i18n/placement";
import { decimalText } from "../../../../i18n/units";
import { useCluster } from "../../../core/scene/cluster-store";
import { Card, Value } from "../../shared/kit/card";
import { Machine } from "../../shared/kit/machine";
import { useHost } from "../../shared/use-scene";
import { Result, useStation } from "../station";

/** Formats a resource quantity in the units used in manifests. */
export const amountText = (of: "cpu" | "memory", amount: number): string =>
  of === "cpu" ? `${decimalText(amount / 1000)}\u00a0CPU` : bytesText(amount).replace(" ", "\u00a0");

export const pluginName = (name: string): string => insideMessages().scheduler.scores[name]?.[0] ?? name;

const percent = (part: number, all: number): string => `${(100 * part) / all}%`;

interface RowProps {
  readonly name: string;
  /** Names a group of nodes. */
  readonly label?: string | undefined;
  readonly isDropped?: boolean;
  readonly isChosen: boolean;
  readonly children: ReactNode;
}

/** A group of nodes, or a node that no longer exists, is a plain card. */
function Row({ name, label, isDropped, isChosen, children }: RowProps): ReactNode {
  const host = useHost(name);
  const shortName = useCluster(({ config }) => withShortNames(config)(name));
  const row = {
    className: "node-row",
    "data-node": name,
    "data-dropped": isDropped,
    "data-chosen": isChosen,
  };
  if (host && label === undefined)
    return (
      <Machine host={host} density="brief" {...row}>
        {children}
      </Machine>
    );
  return (
    <Card surface="zone" {...row}>
      <b title={label ?? name}>{label ?? shortName}</b>
      {children}
    </Card>
  );
}

function FeasibleNodeRow({
  node,
  attempt,
}: {
  readonly node: FeasibleNode;
  readonly attempt: AttemptView;
}): ReactNode {
  const words = insideMessages().scheduler;
  const [filter, score, bind] = [useStation("filter"), useStation("score"), useStation("bind")];
  const { plugins, chosen, feasibleCount, binding } = attempt;
  const maxTotal = Math.max(1, ...attempt.feasible.map(({ total }) => total));
  const isChosen = node.name === chosen && score.isReached;
  return (
    <Row name={node.name} isChosen={isChosen}>
      <Result of="filter">
        <b className="fits">
          <Value isChanged={filter.isCurrent}>✓ {words.fits}</Value>
        </b>
      </Result>
      <div className="points">
        <Result of="score">
          {plugins.length === 0 ? (
            <small>{feasibleCount === 1 ? words.onlyOne : words.allEqual}</small>
          ) : (
            <>
              <span className="shares">
                {plugins.map(({ name }, i) => {
                  const points = node.points[i] ?? 0;
                  return (
                    <i
                      key={name}
                      title={`${pluginName(name)} (${name}): ${points}`}
                      style={{ width: percent(points, maxTotal) }}
                    >
                      <span>{points}</span>
                    </i>
                  );
                })}
              </span>
              <b>
                <Value isChanged={score.isCurrent}>{node.total}</Value>
              </b>
            </>
          )}
        </Result>
      </div>
      <em>
        <Value isChanged={bind.isCurrent}>
          {isChosen && bind.isReached && (binding === "failed" ? "✕" : words.chosen)}
        </Value>
      </em>
    </Row>
  );
}

function Reason({ row, attempt }: { readonly row: DroppedRow; readonly attempt: AttemptView }): ReactNode {
  const { short, reason, count } = row;
  if (!short) return <small title={reason}>{reason}</small>;
  const { of, used, all } = short;
  const needed = used + attempt.requests[of];
  const free = amountText(of, Math.max(0, all - used));
  return (
    <>
      <span className="capacity-bar" aria-hidden>
        <i style={{ width: percent(all, needed) }} />
        <i style={{ width: percent(used, needed) }} />
        <i style={{ left: percent(used, needed) }} />
      </span>
      <small>{insideMessages().scheduler.free(free, amountText(of, all), count === 1)}</small>
    </>
  );
}

function FilteredNodeRow({
  row,
  attempt,
}: {
  readonly row: DroppedRow;
  readonly attempt: AttemptView;
}): ReactNode {
  const words = insideMessages().scheduler;
  const { name, count, areMasters, plugin, short } = row;
  const { isReached, isCurrent } = useStation("filter");
  const isNominated = useStation("bind").isReached && count === 1 && attempt.preemption?.node === name;
  const victims = (isNominated && attempt.preemption?.victims) || [];
  return (
    <Row
      name={name}
      label={count === 1 && name !== "" ? undefined : words.nodes(count, areMasters)}
      isDropped={isReached}
      isChosen={isNominated}
    >
      <Result of="filter">
        <strong title={plugin}>
          <Value isChanged={isCurrent}>✕ {words.filters[short?.of ?? plugin]}</Value>
        </strong>
      </Result>
      <div className="points">
        <Result of="filter">
          <Reason row={row} attempt={attempt} />
        </Result>
        {victims[0] !== undefined && (
          <em title={victims.join(", ")}>{words.preempts(victims[0], victims.length - 1)}</em>
        )}
      </div>
      {isNominated && <em>{words.nominated}</em>}
    </Row>
  );
}

export function NodeRows({ attempt }: { readonly attempt: AttemptView }): ReactNode {
  const { feasible, dropped, nodeCount } = attempt;
  const more = dropped.reduce((rest, { count }) => rest - count, nodeCount - feasible.length);
  return (
    <div className="nodes">
      {feasible.map((node) => (
        <FeasibleNodeRow key={node.name} node={node} attempt={attempt} />
      ))}
      {dropped.map((row) => (
        <FilteredNodeRow key={row.name} row={row} attempt={attempt} />
      ))}

      {more > 0 && <small>{insideMessages().scheduler.moreNodes(more)}</small>}
    </div>
  );
}
