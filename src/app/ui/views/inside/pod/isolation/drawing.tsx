/** Draws a container on its node, as a table with one row for each kind of isolation. */
import { Fragment, type ReactNode } from "react";
import { isolationMessages } from "../../../../../i18n/isolation";
import { podMessages } from "../../../../../i18n/pod";
import { withShortNames } from "../../../../../i18n/short-names";
import type { ContainerIsolation } from "../../../../../../scene/pod/isolation-types";
import type { PodContainer, PodDetail } from "../../../../../../scene/pod/types";
import { useCluster } from "../../../../core/scene/cluster-store";
import { Card, Value } from "../../../shared/kit/card";
import { MeasuredArrows, type MeasuredArrow, type Measurement } from "../../../shared/kit/measured-arrows";
import { isChanged, newlyDeclared, rowsOf, runningOf, type Part, type Row } from "./rows";

/** An arrow starts inside the container, and leaves it through a gap in its border. */
function route({ parent, em, boxOf }: Measurement): MeasuredArrow[] {
  return [...parent.querySelectorAll<HTMLElement>("[data-link]")].flatMap((link): MeasuredArrow[] => {
    const row = link.closest("[data-isolation]");
    const [from, to] = ["container", "node"].map((side) => boxOf(row?.querySelector(`[data-side=${side}]`)));
    if (!from || !to) return [];
    const [wall, y] = [from.x + from.w, from.y + from.h / 2];
    const isOpen = link.dataset["link"] === "open";
    const points = [
      [wall + (isOpen ? -0.8 : 0.4) * em, y],
      [to.x - 0.2 * em, y],
    ] as const;
    return [isOpen ? { points, meaning: "request" } : { points, meaning: "watch", end: "none" }];
  });
}

interface PartsProps {
  readonly parts: readonly Part[];
  readonly before: readonly Part[] | undefined;
  readonly added?: readonly string[];
}

/** A long path or image breaks after a slash. */
const withBreaks = (text: string): ReactNode =>
  text.split(/(?<=.\/)/).map((piece, at) => (
    <Fragment key={at}>
      {at > 0 && <wbr />}
      {piece}
    </Fragment>
  ));

const Parts = ({ parts, before, added }: PartsProps): ReactNode =>
  parts.map((part, at) => {
    const { text, look, detail } = part;
    return (
      <span key={at} data-part={look} data-changed-value={isChanged(part, before, added ?? []) || undefined}>
        {withBreaks(text)} {detail && <small>{detail} </small>}
      </span>
    );
  });

interface RowProps {
  readonly row: Row;
  readonly before: Row | undefined;
  /** The image and the mount paths that are new in the container's spec. */
  readonly added: readonly string[];
}

function TableRow({ row, before, added }: RowProps): ReactNode {
  const words = isolationMessages();
  const { name, container, node, openedBy = [], link, bar } = row;
  const isOpen = openedBy.length > 0;
  return (
    <tr data-isolation={name} data-open={isOpen || undefined}>
      <th scope="row">{words.rows[name]}</th>
      <td data-side="container">
        {bar && (
          <span className="isolation-bar" data-limited={bar.isLimited}>
            <i style={{ width: `${100 * bar.share}%` }} />
          </span>
        )}
        <Parts parts={container} before={before?.container} added={added} />
      </td>
      <td className="isolation-link" data-link={isOpen ? "open" : link && "same"}>
        {isOpen && <span className="sr-only">{words.opens} </span>}
        {openedBy.map((field) => (
          <code key={field}>
            <Value isChanged={before !== undefined && !before.openedBy?.includes(field)}>{field}</Value>{" "}
          </code>
        ))}
        {link && <span>{link}</span>}
      </td>
      <td data-side="node">
        {/* Opening a row changes nothing on the node. */}
        <Parts parts={node} before={isOpen ? undefined : before?.node} />
      </td>
    </tr>
  );
}

function kernelText(running: ContainerIsolation | undefined): string {
  const { kernel, nodeKernel, ownKernel } = isolationMessages();
  if (!running) return nodeKernel;
  return running.sandboxRuntime === undefined ? kernel : ownKernel(running.sandboxRuntime);
}

interface Subject {
  readonly pod: PodDetail;
  readonly container: PodContainer;
}

interface TableProps extends Subject {
  readonly before?: PodDetail | undefined;
  readonly hidden: readonly string[];
}

function Table({
  pod,
  container,
  before,
  hidden,
  isNeighbor,
}: TableProps & { readonly isNeighbor?: true }): ReactNode {
  const words = isolationMessages();
  const { name, role } = container;
  const [node, running] = [pod.isolation?.node, runningOf(pod, name)];
  const nodeName = useCluster(({ config }) => withShortNames(config)(pod.node ?? ""));
  const earlier = before?.isolation && before.containers.find((one) => one.name === name);
  // The box shows that a container has started or ended. All of its values would be marked otherwise.
  const rowsBefore = earlier && running && runningOf(before, name) ? rowsOf(before, earlier, hidden) : [];
  const added = earlier ? newlyDeclared(pod, before, name) : [];
  const isOn = node?.isOff === false;
  return (
    <table
      aria-label={words.label(name)}
      data-container={isNeighbor ? undefined : name}
      data-pod={isNeighbor ? `${pod.namespace}/${pod.name}` : undefined}
      data-running={running !== undefined}
    >
      <thead>
        <tr>
          <th scope="col">
            <Value isChanged={before !== undefined && before.node !== pod.node}>
              {nodeName || words.noNode}
            </Value>
          </th>
          <th scope="col" data-side="container">
            <small>{podMessages().roles[role]}</small> <code>{name}</code>
          </th>
          <th scope="col" className="isolation-link">
            <span className="sr-only">{words.link}</span>
          </th>
          <th scope="col" data-side="node">
            <small>{node && (isOn ? words.rest : `${nodeName} ${words.off}`)}</small>
          </th>
        </tr>
      </thead>
      <tbody>
        {rowsOf(pod, container, hidden).map((row, at) => (
          <TableRow key={row.name} row={row} before={rowsBefore[at]} added={added} />
        ))}
      </tbody>
    </table>
  );
}

interface DrawingProps extends TableProps {
  /** A container of another pod on the same node. */
  readonly neighbor: Subject | undefined;
}

export function IsolationDrawing({ neighbor, ...own }: DrawingProps): ReactNode {
  const { pod, container, hidden } = own;
  const isOn = pod.isolation?.node?.isOff === false;
  const running = runningOf(pod, container.name);
  return (
    <Card className="isolation-node" surface="zone" isInactive={!isOn}>
      <Table {...own} />
      {neighbor && <Table {...neighbor} hidden={hidden} isNeighbor />}
      {isOn && <p className="isolation-kernel">{kernelText(neighbor ? undefined : running)}</p>}
      <MeasuredArrows route={route} />
    </Card>
  );
}
