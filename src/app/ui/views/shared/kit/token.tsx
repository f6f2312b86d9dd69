/** A message that travels along a line, once. It is placed in the nearest positioned ancestor. */
import { animate } from "framer-motion/dom/mini";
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
  copy: "write",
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
  readonly isFrozen?: boolean | undefined;
  readonly onArrival?: (() => void) | undefined;
}

/** The share of its way after which a lost message ends. */
const LOST_AT = 0.7;

/** Give it a new key for each journey. If the line changes meanwhile, the token keeps its old one. */
export function Token({ points, ms, isFrozen, onArrival, ...face }: TokenProps): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  const motion = useRef<ReturnType<typeof animate>>(undefined);
  const { kind, from, to, isLost } = face.leg;
  const arrive = useEffectEvent(() => onArrival?.());
  const start = useEffectEvent((element: HTMLElement) => {
    const shares = progressOf(points);
    const count = isLost
      ? Math.max(
          2,
          shares.findIndex((share) => share > LOST_AT),
        )
      : points.length;
    const way = points.slice(0, count);
    const transform = way.map(([x, y]) => `translate(${x}px, ${y}px)`);
    return animate(element, { transform }, { duration: ms / 1000, ease: "linear", times: progressOf(way) });
  });
  useLayoutEffect(() => {
    if (!ref.current) return undefined;
    const controls = (motion.current = start(ref.current));
    let isMounted = true;
    void controls.finished.then(() => isMounted && arrive());
    return () => {
      isMounted = false;
      controls.cancel();
    };
  }, []);
  useEffect(() => {
    if (!isFrozen) return undefined;
    motion.current?.pause();
    return () => motion.current?.play();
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
