/** The signs of messages, as the map draws them. */
import { HeartPulse, X } from "lucide-react";
import type { ReactNode } from "react";
import type { Leg } from "../../../../shared/contracts/flights";
import { TokenFace } from "../shared/kit/token";

export const sign = (children: ReactNode): ReactNode => (
  <svg width="16" height="16" viewBox="0 0 16 16" fill="none" aria-hidden>
    {children}
  </svg>
);

const BAD = "var(--bad-text)";

export const NO_ENTRY = sign(
  <>
    <circle cx="8" cy="8" r="6" fill={BAD} />
    <path d="M5 8h6" stroke="var(--bg)" strokeWidth="2" />
  </>,
);

const token = (kind: Leg["kind"], more?: Partial<Leg>): ReactNode => (
  <TokenFace leg={{ kind, from: "", to: "", label: { key: "name", name: "Pod" }, ...more }} />
);

export const SHAPE_SIGNS = [
  { shape: "write", sign: token("write") },
  { shape: "watch", sign: token("watch") },
  { shape: "lost", sign: token("write", { isLost: true }) },
  { shape: "reason", sign: <b className="rounded-md bg-(--ink) px-2 text-bg">…</b> },
  { shape: "heartbeat", sign: <HeartPulse size={18} color="var(--ready)" fill="var(--ready)" /> },
  { shape: "traffic", sign: sign(<circle cx="8" cy="8" r="5" fill="var(--ready)" />) },
  {
    shape: "failed",
    sign: <X size={18} strokeWidth={3} className="rounded-full bg-(--bad-text) p-0.5 text-bg" />,
  },
  {
    shape: "stopped",
    sign: NO_ENTRY,
  },
  { shape: "dropped", sign: sign(<path d="m4 4 8 8M12 4l-8 8" stroke={BAD} strokeWidth="2.5" />) },
] as const;
