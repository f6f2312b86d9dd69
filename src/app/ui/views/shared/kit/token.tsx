/** A message that travels along a line, once. It is placed in the nearest positioned ancestor. */
import { Bell } from "lucide-react";
import { useEffect, useEffectEvent, useLayoutEffect, useRef, type ReactNode } from "react";
import type { Leg, TokenLabel } from "../../../../../shared/contracts/flights";
import { text } from "../../../../i18n/text";
import { OMIT_FROM_PICTURES } from "../../../core/components/picture-role";
import type { Point } from "./geometry";
import { progressOf } from "./polyline";
import "./token.css";

export function tokenText(label: TokenLabel): string {
  const words = text.tokens.labels;
  if (label.key === "field") return `${label.field}: ${label.value}`;
  if (label.key === "name") return label.name;
  return "name" in label ? words[label.key](label.name) : words[label.key];
}

/** All messages that carry a write look alike. */
const LOOKS: Readonly<Record<Leg["kind"], string>> = {
  watch: "watch",
  write: "write",
  store: "write",
  forward: "write",
  replicate: "write",
  call: "call",
  vote: "vote",
};

interface FaceProps {
  readonly leg: Leg;
  readonly hasLabel?: boolean;
}

/** A token that stands still. Without a label, it is a dot. */
export function TokenFace({ leg: { kind, label, isLost }, hasLabel = true }: FaceProps): ReactNode {
  const words = hasLabel && label ? tokenText(label) : "";
  return (
    <span className="token" data-look={LOOKS[kind]} data-lost={isLost}>
      {kind === "watch" && words !== "" && <Bell size="0.85em" strokeWidth={2.5} />}
      {words}
    </span>
  );
}

interface TokenProps extends FaceProps {
  readonly points: readonly Point[];
  readonly ms: number;
  /** The width of the picture, which a label does not leave. */
  readonly within?: number;
  readonly isFrozen?: boolean | undefined;
  readonly onArrival?: (() => void) | undefined;
}

/** Moves an element along a line at an even speed. */
export function keyframesAlong(points: readonly Point[], timedBy = points): Keyframe[] {
  const offsets = progressOf(timedBy);
  return points.map(([x, y], at) => ({ transform: `translate(${x}px, ${y}px)`, offset: offsets[at] || 0 }));
}

/** The share of its way after which a lost message ends. */
const LOST_AT = 0.7;

/** Give it a new key for each journey. If the line changes meanwhile, the token keeps its old one. */
export function Token({
  points,
  ms,
  within = Infinity,
  isFrozen,
  onArrival,
  ...face
}: TokenProps): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  const motion = useRef<Animation>(undefined);
  const { kind, from, to, isLost } = face.leg;
  const arrive = useEffectEvent(() => onArrival?.());
  const start = useEffectEvent((element: HTMLElement) => {
    const share = isLost ? LOST_AT : 1;
    const half = element.offsetWidth / 2;
    const inside = points.map(([x, y]): Point => [Math.max(half, Math.min(x, within - half)), y]);
    return element.animate(keyframesAlong(inside, points), {
      duration: ms / share,
      iterations: share,
      fill: "both",
    });
  });
  useLayoutEffect(() => {
    if (!ref.current) return undefined;
    const animation = (motion.current = start(ref.current));
    animation.addEventListener("finish", () => arrive());
    return () => animation.cancel();
  }, []);
  useEffect(() => {
    const { current: animation } = motion;
    if (!isFrozen || animation?.playState !== "running") return undefined;
    animation.pause();
    return () => {
      if (animation.playState === "paused") animation.play();
    };
  }, [isFrozen]);
  return (
    <div
      ref={ref}
      className="token-place"
      data-token={LOOKS[kind]}
      data-token-from={from}
      data-token-to={to}
      aria-hidden
      {...OMIT_FROM_PICTURES}
    >
      <TokenFace {...face} />
    </div>
  );
}
