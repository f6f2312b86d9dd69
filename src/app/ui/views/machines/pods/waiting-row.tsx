import { Fragment, memo } from "react";
import type { ReactNode } from "react";
import { POD_DRAG_TYPE } from "../../../core/actions/binding";
import { requestsText } from "../../../../i18n/placement";
import { text } from "../../../../i18n/text";
import { isUnschedulable } from "../../../core/settings/capacity";
import { symbolMark } from "../../../core/navigation/entity-mark";
import { WAITING_ROW_HEIGHT } from "../layout/outside-places";
import { Pod } from "../../shared/kit/pod";
import { TILE } from "../../shared/kit/pod-tile";
import { namespacePrefix, useShowsNamespaces } from "../../shared/kit/pod-namespaces";
import { usePodsOf } from "../../shared/use-scene";
import { useWorkloadLetter } from "../../shared/workload-letters";
import { fitClaims } from "../volumes/claims-fit";
import { useVolumes, VolumesOf } from "../volumes/volumes";
import { useVisiblePods } from "../../shared/pod-visibility";
import type { PodView } from "../../../../../scene/model/pods";
import { isInSystemNamespace } from "../../../../../shared/kubernetes/system-namespace";

const MAX_SHOWN = 8;
const MAX_NAME_LENGTH = 20;
/** The width of "new" or a short tag, in letters of a name, and that of an icon (em). */
const [FIGURE_CHARS, ICON] = [4, 1.2];
/** Width of the label plus the overflow count. */
const LABEL_WIDTH = 180;
const COUNT_WIDTH = 36;
/** The gap between two pods, and what their padding has beyond a tile's. */
const POD_MARGIN = 14;
/** Width of a text such as "3 CPU · 64Mi". */
const REQUESTS_WIDTH = 110;
/** Pending claims take at most this share of a row that also has pods. */
const CLAIMS_SHARE = 0.55;
const BOX = { padding: 20, title: 38, row: 32 };

export interface WaitingRowProps {
  readonly width: number;
  /** With space for several rows, the pods are drawn in a box. */
  readonly height?: number;
  readonly textScale?: number;
}

/** Pods without a machine, drawn between the masters and the workers. Hidden ones keep their `data-*` hooks. */
export const WaitingRow = memo(function WaitingRow({
  width,
  height = 0,
  textScale = 1,
}: WaitingRowProps): ReactNode {
  const visible = useVisiblePods("").toSorted(
    (a, b) => Number(isInSystemNamespace(a)) - Number(isInSystemNamespace(b)),
  );
  const hidden = usePodsOf("").filter((pod) => isInSystemNamespace(pod) && !visible.includes(pod));
  return (
    <>
      <WaitingPods pods={visible} width={width} height={height} textScale={textScale} />
      {hidden.slice(0, MAX_SHOWN).map((pod) => (
        <Pod key={pod.uid} pod={pod} level="dot" hidden />
      ))}
    </>
  );
});

function WaitingPods({
  pods,
  width: rowWidth,
  height,
  textScale,
}: Required<WaitingRowProps> & { readonly pods: readonly PodView[] }): ReactNode {
  const showsNamespace = useShowsNamespaces();
  const claims = useVolumes(({ node }) => node === "");
  const sign = useWorkloadLetter(pods[0]?.workload ?? "");
  const isBox = height > WAITING_ROW_HEIGHT;
  // A box wraps.
  const isLine = claims.length > 0 && !isBox;
  const fit = isLine
    ? fitClaims(claims, (rowWidth / textScale) * (pods.length > 0 ? CLAIMS_SHARE : 1))
    : undefined;
  if (pods.length === 0) return <VolumesOf host="" fit={fit} />;
  const width = rowWidth - textScale * (fit?.width ?? 0);
  const lengthOf = ({ shortName, namespace }: PodView): number =>
    shortName.length + (showsNamespace ? namespacePrefix(namespace).length : 0);
  const longest = Math.min(MAX_NAME_LENGTH, Math.max(...pods.slice(0, MAX_SHOWN).map(lengthOf)));
  const fontSize = 16 * textScale;
  // A pod's width beside its name: its padding, its icon and its workload's letter.
  const [letter, around] = [
    TILE.letter * fontSize,
    (TILE.across + ICON + (sign ? ICON + TILE.gap : 0)) * fontSize,
  ];
  const margin = around + POD_MARGIN;
  // Beside claims, the requests give way first, and then the pods' names.
  const spare = fit ? width - margin - (pods.length > 1 ? COUNT_WIDTH : 0) : Infinity;
  const letters = Math.max(1, Math.min(longest, Math.floor(spare / letter)));
  const hasRequests = spare >= letter * longest + REQUESTS_WIDTH;
  const requests = pods
    .slice(0, MAX_SHOWN)
    .map((pod) => (hasRequests && isUnschedulable(pod) ? requestsText(pod) : ""));
  // Neighbours with equal requests share one text, which replaces the row's label if space is short.
  const requestsWidth =
    textScale * REQUESTS_WIDTH * requests.filter((one, at) => one && one !== requests[at + 1]).length;
  const hasLabel = isBox || width >= textScale * LABEL_WIDTH + requestsWidth + letter * letters + margin;
  const revisionChars = pods.slice(0, MAX_SHOWN).some(({ revision }) => revision) ? FIGURE_CHARS : 0;
  const podWidth = letter * (letters + revisionChars) + around;
  const size = { w: podWidth / fontSize, h: TILE.row + TILE.down };
  const columns = Math.floor(
    (width - requestsWidth - (isBox ? BOX.padding : textScale * LABEL_WIDTH)) / (podWidth + POD_MARGIN),
  );
  const rows = isBox ? Math.floor((height - BOX.title) / BOX.row) : 1;
  const shown = Math.min(MAX_SHOWN, Math.max(1, columns) * rows);
  const label = isBox ? text.stage.withoutNode : text.stage.waiting;
  return (
    <div className="waiting" data-entity={symbolMark("waiting")} data-box={isBox || undefined}>
      <span className={hasLabel ? undefined : "sr-only"}>
        {pods.some(({ node }) => node !== "") ? text.stage.withoutMachine : label}
      </span>
      {pods.slice(0, shown).map((pod, at) => (
        <Fragment key={pod.uid}>
          <div
            className="nopan flex"
            draggable={pod.node === ""}
            onDragStart={({ dataTransfer }) => dataTransfer.setData(POD_DRAG_TYPE, pod.uid)}
          >
            <Pod pod={pod} level="tile" size={size} style={{ fontSize }} />
          </div>
          {requests[at] && (at === shown - 1 || requests[at] !== requests[at + 1]) && (
            <span className="requests" title={text.placement.requests(requests[at])}>
              {requests[at]}
            </span>
          )}
        </Fragment>
      ))}
      {pods.length > shown && <b>{text.stage.more(pods.length - shown)}</b>}
      <VolumesOf host="" fit={fit} />
    </div>
  );
}
