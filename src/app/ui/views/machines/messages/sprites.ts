/** Pure functions that select, position and merge the message sprites of an instant. */
import type { MessageShape, MessageView } from "../../../../worker/protocol/protocol";
import type { Density } from "../../../core/settings/ui-store";
import type { Route, Router, RoutePoint } from "../wires/routes";
import { pointAlongRoute } from "../wires/routes";

export interface Sprite {
  readonly message: MessageView;
  readonly route: Route;
  x: number;
  y: number;
  angle: number;
  /** Number of messages merged into this sprite. */
  count: number;
}

/** Above this count, messages with the same route and shape are merged. */
export const MAX_SPRITES = 60;
/** Fraction of its route at which a dropped message disappears. */
export const DROP_FRACTION = 0.8;

/** A heartbeat is a pulse at its receiver, not a flying dot. */
export const hasSprite = (shape: MessageShape): boolean => shape !== "heartbeat";

export const isShown = (message: MessageView, density: Density, followed: ReadonlySet<number>): boolean => {
  if (density === "everything") return true;
  // User traffic is continuous: the director treats it as quiet, but it is still drawn.
  if (message.quiet && message.shape !== "traffic") return false;
  return density === "important" || followed.has(message.id);
};

const inFlight = (message: MessageView, time: number): boolean =>
  message.sent <= time && time < message.received;

const progressOf = ({ sent, received, dropped }: MessageView, time: number): number =>
  ((time - sent) / Math.max(1, received - sent)) * (dropped ? DROP_FRACTION : 1);

const spot: RoutePoint = { x: 0, y: 0, angle: 0 };

/** The sprites at virtual time `time` (µs). */
export function spritesAt(
  messages: readonly MessageView[],
  time: number,
  shown: (message: MessageView) => boolean,
  route: Router,
): Sprite[] {
  const sprites: Sprite[] = [];
  for (const message of messages) {
    if (!inFlight(message, time) || !hasSprite(message.shape) || !shown(message)) continue;
    const way = route(message.from, message.to, message.via);
    if (!way || way.length === 0) continue;
    pointAlongRoute(way, progressOf(message, time), spot);
    sprites.push({ message, route: way, x: spot.x, y: spot.y, angle: spot.angle, count: 1 });
  }
  return sprites.length > MAX_SPRITES ? mergeSprites(sprites) : sprites;
}

/** Keeps the middle sprite of each route and shape. */
function mergeSprites(sprites: readonly Sprite[]): Sprite[] {
  const groups = new Map<Route, Map<string, Sprite[]>>();
  for (const sprite of sprites) {
    const kind = sprite.message.code >= 400 ? `${sprite.message.shape}!` : sprite.message.shape;
    const shapes = groups.get(sprite.route) ?? new Map<string, Sprite[]>();
    groups.set(sprite.route, shapes);
    const group = shapes.get(kind);
    if (group) group.push(sprite);
    else shapes.set(kind, [sprite]);
  }
  const result: Sprite[] = [];
  for (const shapes of groups.values()) {
    for (const group of shapes.values()) {
      const middle = group[Math.floor(group.length / 2)];
      if (middle) result.push({ ...middle, count: group.length });
    }
  }
  return result;
}

/** Adds messages to `followed` that come from the workstation, concern `subject`, or have a followed cause. */
export function follow(followed: Set<number>, messages: readonly MessageView[], subject: string): void {
  for (const message of messages) {
    const root = message.from.startsWith("workstation/") && !message.quiet;
    const named = subject !== "" && (message.subject === subject || touches(message, subject));
    if (root || named || followed.has(message.cause)) followed.add(message.id);
  }
}

const touches = ({ from, to }: MessageView, subject: string): boolean =>
  from === subject || to === subject || from.startsWith(`${subject}/`) || to.startsWith(`${subject}/`);
