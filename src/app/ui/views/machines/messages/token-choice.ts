/** Chooses the few messages that are shown as tokens outside a beat. A message without room is never shown. */
import type { Leg } from "../../../../../shared/contracts/flights";
import type { MessageView } from "../../../../worker/protocol/protocol";

export const MAX_TOKENS = 6;
export const MAX_LABELS = 2;
/** A faster token could not be followed, and a slower one would keep its place from others (ms). */
const TRAVEL_MS = { min: 800, max: 4000 };

export interface ShownToken {
  readonly message: MessageView;
  readonly leg: Leg;
  readonly hasLabel: boolean;
  readonly ms: number;
  /** The clock is paused, so the token stops on its way, and stays there. */
  readonly rests: boolean;
}

export interface TokenSituation {
  /** Virtual seconds per second; 0 while paused. */
  readonly speed: number;
  /** Beats explain the writes, so only lost heartbeats are left. */
  readonly isNarrated: boolean;
  readonly hasRoute: (leg: Leg) => boolean;
}

export const isLostHeartbeat = ({ token, dropped }: MessageView): boolean =>
  dropped && token?.label?.key === "heartbeat";

/** A lost message has no duration, so it counts at the instant of sending. */
export const isInFlight = ({ sent, received }: MessageView, time: number): boolean =>
  sent === time || (sent < time && time < received);

/** Adds tokens for `messages`, first those with a label. Returns `shown` itself if it adds none. */
export function withTokensFor(
  shown: readonly ShownToken[],
  messages: readonly MessageView[],
  { speed, isNarrated, hasRoute }: TokenSituation,
): readonly ShownToken[] {
  const wanted = messages.filter((one) => isLostHeartbeat(one) || (!isNarrated && !one.quiet));
  const byLabel = Map.groupBy(wanted, ({ token }) => token?.label !== undefined);
  const all = [...shown];
  for (const message of [...(byLabel.get(true) ?? []), ...(byLabel.get(false) ?? [])]) {
    const { token, from, to, dropped, sent, received } = message;
    if (all.length >= MAX_TOKENS) break;
    if (!token || all.some(({ leg }) => leg.from === from && leg.to === to)) continue;
    const leg: Leg = { ...token, from, to, ...(dropped && { isLost: true }) };
    if (!hasRoute(leg)) continue;
    const labelled = all.filter(({ hasLabel }) => hasLabel);
    // Labels that leave one sender together would cover each other.
    const hasLabel =
      token.label !== undefined &&
      labelled.length < MAX_LABELS &&
      labelled.every((one) => one.leg.from !== from);
    const actual = speed > 0 ? (received - sent) / 1000 / speed : 0;
    const ms = Math.min(TRAVEL_MS.max, Math.max(TRAVEL_MS.min, actual));
    all.push({ message, leg, hasLabel, ms, rests: speed === 0 });
  }
  return all.length > shown.length ? all : shown;
}
