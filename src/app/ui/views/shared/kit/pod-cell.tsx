/** One pod in its slot on the map: a card, a square or a dot. Its text is cut to a number of letters. */
import { clsx } from "clsx";
import { RotateCw } from "lucide-react";
import { memo, useId } from "react";
import type { CSSProperties, ReactNode } from "react";
import type { PodView } from "../../../../worker/protocol/protocol";
import { PodStateIcon } from "../../../core/components/glyphs";
import { text } from "../../../../i18n/text";
import type { Change } from "./changes";
import { isAbnormal, isGhost, lookOf, podAttributes, podStatusLabel } from "./pod-state";
import { WorkloadSign } from "./workload-sign";
import { useLetterBesideName } from "../workload-letters";
import { namespacePrefix } from "./pod-namespaces";
import { Countdown, nextBackoff } from "./backoff";

/** A pod's level of detail: name and state, name only, icon, or colour. */
export type PodLevel = "card" | "name" | "square" | "dot";

interface PodCellProps {
  readonly pod: PodView;
  readonly level: PodLevel;
  readonly truth: boolean;
  readonly selected: boolean;
  readonly born: boolean;
  /** Maximum number of name characters that fit. */
  readonly letters?: number;
  /** The size of the status, relative to the usual one. */
  readonly statusScale?: number;
  /** Only pods of one workload are shown, so the start of a long name is what can be cut. */
  readonly keepsSuffix?: boolean;
  /** Names the namespace: on a card beside the status, and otherwise before the name. */
  readonly showsNamespace?: boolean;
  readonly style?: CSSProperties | undefined;
  /** The pod is collapsed. */
  readonly hidden?: boolean;
  readonly change?: Change | undefined;
}

const DEFAULT_MAX_CHARS = 10;
/** The width of "1/2", "40s" or "new", in characters of the name. */
export const FIGURE_CHARS = 4;

/** The width of a letter of the status, and of the icon, in characters of the name. */
const STATUS_CHARS = { letter: 0.8, icon: 1.8 };

/** The random suffix that the API server appends to a generated name. */
const HASH = /-[bcdfghjklmnpqrstvwxz2456789]{5}$/;

/** Truncates the random suffix first. Keeps a trailing ordinal, which distinguishes replicas. */
export function truncatePodName(name: string, letters: number, keepsSuffix = false): string {
  if (name.length <= letters) return name;
  const suffix = keepsSuffix ? HASH.exec(name)?.[0].slice(1) : undefined;
  if (suffix) return `${name.slice(0, Math.max(0, letters - 1 - suffix.length))}…${suffix}`;
  const words = name.replace(HASH, "");
  if (words.length <= letters) return letters - words.length > 2 ? `${name.slice(0, letters - 1)}…` : words;
  const [end = ""] = /-\d{1,3}$/.exec(words) ?? [];
  return `${words.slice(0, Math.max(1, letters - 1 - end.length))}…${end}`;
}

const MAX_TICKS = 4;

function RestartTicks({ count }: { readonly count: number }): ReactNode {
  if (count === 0) return null;
  if (count > MAX_TICKS) return <span className="ticks">{count}</span>;
  return (
    <span className="ticks">
      {Array.from({ length: count }, (_, at) => (
        <i key={at} />
      ))}
    </span>
  );
}

interface RetryProps {
  readonly id: string;
  readonly end: number;
  readonly isWorded: boolean;
}

/** Without the dot, "No image retry in 7s" would read as one phrase. */
const retryText = (): string => `· ${text.pod.retryIn}`;

/** A bare time after a status would read as its age. */
const Retry = ({ id, end, isWorded }: RetryProps): ReactNode => (
  <span className="pod-figure pod-retry" title={text.pod.backoff}>
    {isWorded ? retryText() : <RotateCw size="0.75em" strokeWidth={3} aria-hidden />}
    <Countdown id={id} end={end} />
  </span>
);

export const PodCell = memo(function PodCell(props: PodCellProps): ReactNode {
  const { pod, level, truth, selected, born, letters = DEFAULT_MAX_CHARS, style, hidden } = props;
  const hasName = level === "card" || level === "name";
  const sign = useLetterBesideName(pod.workload, hasName);
  const look = lookOf(pod, truth);
  // Only one icon fits, so a status icon takes priority over the workload's letter.
  const mark = look === "ready" && sign !== "" ? <WorkloadSign sign={sign} /> : <PodStateIcon look={look} />;
  const countdownId = useId();
  const backoff = hasName ? nextBackoff(pod, truth) : undefined;
  const word = podStatusLabel(pod, truth);
  const statusLetter = STATUS_CHARS.letter * (props.statusScale ?? 1);
  const fitsRetry =
    level === "card" && (word.length + retryText().length + FIGURE_CHARS) * statusLetter <= letters;
  const countdown = backoff && <Retry id={countdownId} end={backoff.end} isWorded={fitsRetry} />;
  const { readyContainers: count } = pod;
  const ready = count && !isGhost(pod, truth) && (
    <b className="pod-figure">
      {count.ready}/{count.total}
    </b>
  );
  // A single line has room for one figure. A full count is not worth shortening the name.
  const revision = pod.revision && (
    <b className="pod-figure revision">{text.revisions.short[pod.revision]}</b>
  );
  const fitsFigure = letters >= pod.shortName.length + FIGURE_CHARS;
  const figure =
    level === "name" &&
    (countdown ?? (ready ? (look !== "ready" || fitsFigure) && ready : fitsFigure && revision));
  const available = figure ? letters - FIGURE_CHARS - (countdown ? 1 : 0) : letters;
  // The namespace may replace a name's random suffix, and the end of a long name.
  const kept = Math.min(pod.shortName.replace(HASH, "").length, DEFAULT_MAX_CHARS);
  const prefix =
    props.showsNamespace && level === "name" ? namespacePrefix(pod.namespace, available - kept) : "";
  const maxChars = available - prefix.length;
  const isMarked = level === "name" && maxChars >= Math.min(12, pod.shortName.length + 2);
  const name = truncatePodName(pod.shortName, isMarked ? maxChars - 2 : maxChars, props.keepsSuffix);
  // The icon repeats the status, so it gives way to a countdown or a revision.
  const noteChars =
    (countdown ? FIGURE_CHARS + 2 + (fitsRetry ? retryText().length : 0) : 0) + (revision ? FIGURE_CHARS : 0);
  const fitsIcon =
    (noteChars === 0 && !pod.stillRuns && !isGhost(pod, truth)) ||
    (word.length + noteChars) * statusLetter + STATUS_CHARS.icon <= letters;
  const abnormal = level === "dot" && isAbnormal(pod, truth);
  return (
    <button
      type="button"
      className={clsx("pod", selected && "selected", born && "born", abnormal && "abnormal")}
      {...podAttributes(pod, truth)}
      data-change={props.change}
      style={style}
      hidden={hidden}
      data-level={level}
      data-padded={(level === "card" && letters > name.length) || undefined}
      data-corner={(level === "name" && pod.revision === "new" && figure !== revision) || undefined}
      tabIndex={level === "dot" && !abnormal ? -1 : 0}
      aria-describedby={backoff && countdownId}
    >
      {(isMarked || level === "square" || abnormal) && mark}
      {hasName && (
        <>
          <span className="podname">
            {prefix && <span data-pod-namespace={pod.namespace}>{prefix}</span>}
            {name}
          </span>
          {figure}
          <RestartTicks count={pod.restarts} />
        </>
      )}
      {level === "card" && (
        <span className="podword">
          {(fitsIcon || ready || look === "ready") && mark}
          <span className="pod-notes">
            {ready} {ready && countdown} <span className="truncate">{word}</span> {!ready && countdown}{" "}
            {revision}
            {props.showsNamespace && <span data-pod-namespace={pod.namespace}>{pod.namespace}</span>}
          </span>
        </span>
      )}
    </button>
  );
});
