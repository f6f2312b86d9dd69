/** Paints the messages in flight onto the canvas. Independent of React. */
import type { MessageShape, MessageView } from "../../../../worker/protocol/protocol";
import { currentScene, playbackOf, useCluster } from "../../../core/scene/cluster-store";
import { forgetArrived, bufferedMessages } from "../../../core/scene/messages";
import { displayClock, requestSlowPaint } from "../../../core/scene/ticker";
import { useNavigation } from "../../../core/navigation/navigation";
import { useUi } from "../../../core/settings/ui-store";
import type { Rect } from "../../shared/kit/geometry";
import { boundsOf, CroppedCanvas } from "./cropped-canvas";
import type { CanvasPalette } from "./draw";
import { colourOf, drawCross, drawHead, drawLabel, drawNoEntry, drawShape, canvasPaletteOf } from "./draw";
import type { CanvasLabel } from "./message-labels";
import { labelScale, paintMessageLabels } from "./message-labels";
import type { StageGeometry, Route, Router, RoutePoint } from "../wires/routes";
import { pointAlongRoute, createRouter } from "../wires/routes";
import type { Sprite } from "./sprites";
import { DROP_FRACTION, hasSprite, follow, isShown, spritesAt } from "./sprites";
import { podsOn } from "../../shared/use-scene";

interface PainterOptions {
  /** Reduced motion: draws each message as a static, numbered arrow. */
  readonly still: boolean;
  readonly camera: () => readonly [number, number, number];
}

/** A message's endpoints. The route is not stored, because it changes with the layout. */
type Ends = Pick<MessageView, "from" | "to" | "via">;

/** The fading route of a message that was too fast to see (wall time, ms). */
interface Trace {
  readonly ends: Ends;
  readonly shape: MessageShape;
  readonly code: number;
  readonly dropped: boolean;
  count: number;
  start: number;
  /** Sequence number, shown with reduced motion. */
  readonly number: number;
}

interface Drop {
  readonly ends: Ends;
  readonly start: number;
}

/** A point at which NetworkPolicies block traffic, with their names. */
interface PolicyBlock {
  readonly ends: Ends;
  readonly at: "sender" | "receiver";
  readonly by: string;
  /** Time of the latest blocked message. */
  start: number;
}

/** Size of messages and their labels relative to the stage's text. */
const SCALE = 1.3;
const TRACE_MS = 380;
/** Traces last longer with reduced motion, where they are the only sign of a message. */
const STILL_TRACE_MS = 1400;
const DROP_MS = 1000;
const BLOCK_MS = 2500;
/** More labels would cover the stage. */
const MAX_POLICY_LABELS = 8;
/** Distance of the sign from the destination pod, in pixels. */
const BLOCK_OFFSET = 4;
/** The policy name goes below the pod, where there is usually free space. */
const POLICY_LABEL_OFFSET = 48;
/** Shorter flights (wall time) leave a trace instead of being animated. */
const MIN_FLIGHT_MS = 90;
const MAX_TRACES = 60;
/** Opacity steps in which background traffic fades. */
const FADE_STEPS = 3;
/** Background traffic that is too fast to see is redrawn only this often. */
const FADE_FRAME_MS = 90;
const MAX_TRACE_NUMBER = 99;
const LABELS_WHEN_PAUSED = 5;
const HOVER_DISTANCE = 16;

/** Continuous traffic, which must not distract from messages that an event causes. */
const isBackground = ({ shape, code }: Pick<MessageView, "shape" | "code">): boolean =>
  (shape === "traffic" || shape === "call" || shape === "cri") && code < 400;

type Context = CanvasRenderingContext2D;

/** The selection, in the form that messages use for their subject. */
function followedSubject(): string {
  const { selected } = useNavigation.getState();
  if (!selected) return "";
  const pod = selected.kind === "pod" ? currentScene()?.pods[selected.id] : undefined;
  return pod ? `pods/${pod.namespace}/${pod.name}` : selected.id;
}

/** True at a story's step. Message labels would cover its highlight. */
function isAtStep(): boolean {
  const { clock, looking, folded } = useCluster.getState();
  return Boolean(looking ? looking.time === folded?.scene.beat?.until : clock.pausedAtBeat);
}

/** A step's numbered arrows run on the messages' lines. */
const showsArrows = (): boolean => isAtStep() && (currentScene()?.beat?.path?.length ?? 0) > 1;

function labelOf({ message, count }: Sprite): string {
  const code =
    message.code >= 100 && !message.label.includes(String(message.code)) ? ` · ${message.code}` : "";
  return `${message.label || message.shape}${code}${count > 1 ? ` (×${count})` : ""}`;
}

export class ScenePainter {
  readonly #canvas: HTMLCanvasElement;
  readonly #surface: CroppedCanvas;
  #colours: CanvasPalette | undefined;
  #layout: StageGeometry;
  #route: Router;
  readonly #options: PainterOptions;
  readonly #traces = new Map<string, Trace>();
  readonly #drops: Drop[] = [];
  readonly #blocks = new Map<string, PolicyBlock>();
  readonly #followed = new Set<number>();
  readonly #spot: RoutePoint = { x: 0, y: 0, angle: 0 };
  /** Annotations for this frame's messages, least important first. */
  readonly #marks: CanvasLabel[] = [];
  readonly #traceMs: number;
  #newest = 0;
  #lastTime = 0;
  #traceNumber = 0;
  #width = 0;
  #pointer = { x: -1e4, y: -1e4 };
  #hadSprites = false;
  /** The last frame, if it had only fading background traffic. */
  #fadeFrame: { readonly at: number; readonly camera: unknown } | undefined;

  constructor(canvas: HTMLCanvasElement, layout: StageGeometry, options: PainterOptions) {
    this.#canvas = canvas;
    this.#surface = new CroppedCanvas(canvas);
    this.#layout = layout;
    this.#route = createRouter(layout, podsOn);
    this.#options = options;
    this.#traceMs = options.still ? STILL_TRACE_MS : TRACE_MS;
  }

  /** Messages in flight continue along the routes of the new layout. */
  setLayout(layout: StageGeometry): void {
    if (layout === this.#layout) return;
    this.#layout = layout;
    this.#route = createRouter(layout, podsOn);
    this.#fadeFrame = undefined;
  }

  get #zoom(): number {
    return this.#options.camera()[2] * SCALE;
  }

  /** The palette is read on first paint, because an earlier read would force a layout of the incomplete page. */
  get #ink(): CanvasPalette {
    return (this.#colours ??= canvasPaletteOf(this.#canvas));
  }

  /** Sizes in CSS pixels. */
  resize(width: number, height: number, ratio: number): void {
    this.#width = width;
    this.#surface.setStage({ w: width, h: height }, ratio);
  }

  /** Sets the pointer position (pixels). Returns whether a repaint may be needed. */
  setPointer(x: number, y: number): boolean {
    this.#pointer = { x, y };
    return this.#hadSprites;
  }

  /** Draws one frame. Returns whether another frame is needed. */
  paint(now: number, time: number): boolean {
    if (this.#width === 0) return false;
    const messages = bufferedMessages();
    // After a rewind, all messages count as new again.
    if (time < this.#lastTime) this.#newest = 0;
    this.#lastTime = time;
    this.#ingest(messages, now, time);
    this.#recordDropped(messages, now, time);
    forgetArrived(time);
    const isCovering = !this.#playing() && showsArrows();
    const isFlying = (one: MessageView): boolean => this.#isShown(one) && !this.#isTraceOnly(one);
    const sprites = isCovering ? [] : spritesAt(messages, time, isFlying, this.#route);
    this.#hadSprites = sprites.length > 0;
    const isFading =
      !this.#hadSprites &&
      this.#drops.length + this.#blocks.size === 0 &&
      [...this.#traces.values()].every(isBackground);
    if (!isFading) {
      this.#fadeFrame = undefined;
      this.#draw(sprites, now);
      return (this.#hadSprites && (this.#playing() || displayClock.gliding(now))) || this.#hasRemains;
    }
    // Nothing moves, and the traces fade in steps, so the ticker's slow rate suffices.
    const [last, camera] = [this.#fadeFrame, this.#options.camera()];
    if (!last || last.camera !== camera || now - last.at >= FADE_FRAME_MS) {
      this.#fadeFrame = { at: now, camera };
      this.#draw(sprites, now);
    }
    if (this.#hasRemains) requestSlowPaint();
    // The displayed time trails the worker's, so a buffered message may be sent before the next slow frame.
    const isAwaited = (one: MessageView): boolean => !isBackground(one) || this.#isSlow(one);
    return (
      displayClock.gliding(now) &&
      messages.some((one) => one.sent > time && this.#isShown(one) && isAwaited(one))
    );
  }

  /** True if the message is under way for long enough to be animated. */
  #isSlow({ sent, received }: MessageView): boolean {
    const { speed } = playbackOf(useCluster.getState());
    return (received - sent) / 1000 / Math.max(1e-6, speed) >= MIN_FLIGHT_MS;
  }

  /** While playing, a fast background message would only flash for a frame or two, and keep the ticker at full rate. */
  #isTraceOnly(message: MessageView): boolean {
    return isBackground(message) && !message.dropped && this.#playing() && !this.#isSlow(message);
  }

  #draw(sprites: readonly Sprite[], now: number): void {
    this.#surface.clear();
    if (!this.#hadSprites && !this.#hasRemains) return;
    const size = 5.5 * Math.max(0.7, Math.min(1.8, this.#zoom));
    const context = this.#surface.begin(this.#bounds(sprites, size), now);
    if (!context) return;
    this.#marks.length = 0;
    this.#paintTraces(context, now, size);
    for (const [at, sprite] of sprites.entries()) this.#paintSprite(context, sprite, at, size);
    // Messages pass behind the Service cards and the load balancer.
    const [dx, dy, zoom] = this.#options.camera();
    for (const rect of [
      this.#layout.hosts.get("load-balancer"),
      ...this.#layout.shown.map((one) => one.rect),
    ])
      if (rect) context.clearRect(rect.x * zoom + dx, rect.y * zoom + dy, rect.w * zoom, rect.h * zoom);
    paintMessageLabels(context, this.#marks, this.#ink, this.#zoom, this.#layout.detail);
    this.#paintLabels(context, sprites);
    this.#paintDrops(context, now, size);
    this.#paintBlocks(context, now, size);
  }

  get #hasRemains(): boolean {
    return this.#traces.size + this.#drops.length + this.#blocks.size > 0;
  }

  /** The box around this frame's drawing; undefined if it may have labels, which can reach anywhere. */
  #bounds(sprites: readonly Sprite[], size: number): Rect | undefined {
    const traces = [...this.#traces.values()];
    const isPlain = (sprite: Sprite): boolean =>
      this.#playing() && sprite.count === 1 && isBackground(sprite.message) && !this.#isHovered(sprite);
    const hasSigns = this.#drops.length + this.#blocks.size > 0;
    if (hasSigns || !sprites.every(isPlain) || !traces.every(isBackground)) return undefined;
    const routes = [
      ...traces.flatMap(({ ends }) => this.#routeOf(ends) ?? []),
      ...sprites.map((one) => one.route),
    ];
    // With reduced motion, each message has an arrowhead.
    const margin = size * (this.#options.still ? 3 : 1);
    return routes.length > 0 ? boundsOf(routes, this.#options.camera(), margin) : undefined;
  }

  #isHovered({ x, y }: Sprite): boolean {
    const [dx, dy, zoom] = this.#options.camera();
    const pointer = this.#pointer;
    return (
      Math.max(Math.abs(pointer.x - x * zoom - dx), Math.abs(pointer.y - y * zoom - dy)) < HOVER_DISTANCE
    );
  }

  readonly #isShown = (message: MessageView): boolean =>
    isShown(message, useUi.getState().density, this.#followed);

  #playing(): boolean {
    return playbackOf(useCluster.getState()).playing;
  }

  /** Processes new messages sent by `time`. Some only leave a trace. */
  #ingest(messages: readonly MessageView[], now: number, time: number): void {
    const fresh = messages.filter(({ id, sent }) => id > this.#newest && sent <= time);
    if (fresh.length === 0) return;
    if (useUi.getState().density === "follow") follow(this.#followed, fresh, followedSubject());
    for (const message of fresh) {
      this.#newest = Math.max(this.#newest, message.id);
      if (!this.#isShown(message)) continue;
      const quick = !this.#isSlow(message) && message.received <= time;
      if (quick || this.#isTraceOnly(message) || !hasSprite(message.shape)) this.#leaveTrace(message, now);
    }
  }

  #leaveTrace(message: MessageView, now: number): void {
    if (!this.#routeOf(message)?.length) return;
    const { shape, code, from, to, via, dropped } = message;
    const key = `${from}>${via.join(">")}>${to} ${dropped}`;
    const known = this.#traces.get(key);
    if (known && known.shape === shape) {
      known.count = now - known.start < this.#traceMs ? known.count + 1 : 1;
      known.start = now;
    } else if (this.#traces.size < MAX_TRACES) {
      const number = (this.#traceNumber % MAX_TRACE_NUMBER) + 1;
      this.#traceNumber = number;
      this.#traces.set(key, { ends: message, shape, code, dropped, count: 1, start: now, number });
    }
  }

  #recordDropped(messages: readonly MessageView[], now: number, time: number): void {
    for (const message of messages) {
      const over = message.dropped && message.received < time && message.id <= this.#newest;
      if (!over || !this.#isShown(message) || !this.#routeOf(message)) continue;
      if (message.stopped) this.#recordBlock(message.stopped, message, now);
      else this.#drops.push({ ends: message, start: now });
    }
  }

  #routeOf({ from, to, via }: Ends): Route | undefined {
    return this.#route(from, to, via, !via.includes("load-balancer"));
  }

  /** Messages blocked at one place by the same policies share a sign. */
  #recordBlock({ by, at }: NonNullable<MessageView["stopped"]>, ends: Ends, now: number): void {
    const names = by.join(", ");
    const key = `${at === "sender" ? ends.from : ends.to} ${names}`;
    const known = this.#blocks.get(key);
    if (known) known.start = now;
    else this.#blocks.set(key, { ends, at, by: names, start: now });
  }

  #addToPath(to: Context, route: Route): void {
    const [dx, dy, zoom] = this.#options.camera();
    for (let at = 0; at < route.points.length; at += 2) {
      const x = (route.points[at] ?? 0) * zoom + dx;
      const y = (route.points[at + 1] ?? 0) * zoom + dy;
      if (at === 0) to.moveTo(x, y);
      else to.lineTo(x, y);
    }
  }

  #paintTraces(to: Context, now: number, size: number): void {
    const [dx, dy, zoom] = this.#options.camera();
    this.#strokeBackground(to, now);
    for (const [key, trace] of this.#traces) {
      const left = 1 - (now - trace.start) / this.#traceMs;
      const route = this.#routeOf(trace.ends);
      if (left <= 0 || !route) {
        this.#traces.delete(key);
        continue;
      }
      if (hasSprite(trace.shape) && !isBackground(trace)) this.#strokeTrace(to, trace, route, left);
      if (trace.dropped) continue;
      const end = pointAlongRoute(route, 1, this.#spot);
      const x = end.x * zoom + dx;
      const y = end.y * zoom + dy;
      if (hasSprite(trace.shape)) {
        const alpha = Math.min(1, left * 1.6);
        to.globalAlpha = alpha;
        drawShape(to, trace.shape, trace.code, x, y, size * 0.9, this.#ink);
        if (this.#options.still) this.#paintNumber(to, trace, route, size, alpha);
      } else {
        to.globalAlpha = left;
        to.beginPath();
        to.arc(x, y, size * (1.1 - 0.7 * left), 0, Math.PI * 2);
        to.strokeStyle = this.#ink.write;
        to.lineWidth = 2;
        to.stroke();
      }
    }
    to.globalAlpha = 1;
  }

  #strokeTrace(to: Context, { shape, code, count }: Trace, route: Route, left: number): void {
    to.beginPath();
    this.#addToPath(to, route);
    to.globalAlpha = left * 0.55;
    to.strokeStyle = colourOf(shape, code, this.#ink);
    to.lineWidth = Math.min(4, 1.4 + Math.log2(count) / 2) * this.#zoom;
    to.lineJoin = "round";
    to.stroke();
  }

  /**
   * Background traces share wires, and overlapping strokes would make them the darkest lines on the stage. Traces in
   * the same fade step are therefore drawn as one stroke.
   */
  #strokeBackground(to: Context, now: number): void {
    to.strokeStyle = this.#ink.quiet;
    to.lineWidth = 1.6 * this.#zoom;
    to.lineJoin = "round";
    for (let fade = 1; fade <= FADE_STEPS; fade++) {
      to.beginPath();
      for (const trace of this.#traces.values()) {
        const left = 1 - (now - trace.start) / this.#traceMs;
        const route = this.#routeOf(trace.ends);
        if (route && isBackground(trace) && Math.ceil(left * FADE_STEPS) === fade) this.#addToPath(to, route);
      }
      to.globalAlpha = (0.3 * fade) / FADE_STEPS;
      to.stroke();
    }
  }

  #paintNumber(to: Context, trace: Trace, route: Route, size: number, alpha: number): void {
    const { shape, code, number } = trace;
    const [dx, dy, zoom] = this.#options.camera();
    const middle = pointAlongRoute(route, 0.5, this.#spot);
    const x = middle.x * zoom + dx;
    const y = middle.y * zoom + dy;
    const background = isBackground(trace);
    to.globalAlpha = background ? alpha / 2 : alpha;
    drawHead(to, x, y, middle.angle, size, colourOf(shape, code, this.#ink));
    if (!background) this.#marks.push({ text: String(number), x, y, colour: this.#ink.text, alpha });
  }

  #paintDrops(to: Context, now: number, size: number): void {
    const [dx, dy, zoom] = this.#options.camera();
    while (this.#drops[0] && now - this.#drops[0].start > DROP_MS) this.#drops.shift();
    for (const { ends } of this.#drops) {
      const route = this.#routeOf(ends);
      if (!route) continue;
      const { x, y } = pointAlongRoute(route, DROP_FRACTION, this.#spot);
      drawCross(to, x * zoom + dx, y * zoom + dy, size * 0.8, this.#ink);
    }
  }

  #paintBlocks(to: Context, now: number, size: number): void {
    const [dx, dy, zoom] = this.#options.camera();
    const named = new Set<string>();
    for (const [key, { ends, at, by, start }] of this.#blocks) {
      const left = 1 - (now - start) / BLOCK_MS;
      const route = this.#routeOf(ends);
      if (left <= 0 || !route) {
        this.#blocks.delete(key);
        continue;
      }
      const share = at === "sender" ? 1 : 1 - BLOCK_OFFSET / Math.max(BLOCK_OFFSET, route.length);
      const { x, y } = pointAlongRoute(route, share, this.#spot);
      to.globalAlpha = Math.min(1, left * 4);
      drawNoEntry(to, x * zoom + dx, y * zoom + dy, size, this.#ink);
      // Label each policy once, not at every pod it isolates.
      if (named.has(by) || named.size >= MAX_POLICY_LABELS) continue;
      named.add(by);
      drawLabel(
        to,
        by,
        x * zoom + dx - 10,
        (y + POLICY_LABEL_OFFSET) * zoom + dy,
        this.#width,
        this.#ink,
        labelScale(this.#zoom, this.#layout.detail),
      );
    }
    to.globalAlpha = 1;
  }

  #paintSprite(to: Context, sprite: Sprite, number: number, size: number): void {
    const [dx, dy, zoom] = this.#options.camera();
    const { still } = this.#options;
    const { message, count, route } = sprite;
    const place = still ? pointAlongRoute(route, 0.5, this.#spot) : sprite;
    const x = place.x * zoom + dx;
    const y = place.y * zoom + dy;
    const colour = colourOf(message.shape, message.code, this.#ink);
    if (still || !this.#playing()) {
      to.beginPath();
      this.#addToPath(to, route);
      to.globalAlpha = 0.45;
      to.strokeStyle = colour;
      to.lineWidth = 1.6 * zoom;
      to.stroke();
      to.globalAlpha = 1;
      drawHead(to, x, y, place.angle, size, colour);
    }
    drawShape(to, message.shape, message.code, x, y, count > 1 ? size * 1.35 : size, this.#ink);
    const failed = message.code >= 400;
    if (count <= 1 && !failed && (!still || isBackground(message))) return;
    const label = count > 1 ? `×${count}` : failed ? String(message.code) : String(number + 1);
    const ink = failed ? this.#ink.bad : this.#ink.text;
    this.#marks.push({ text: label, x: x + size * 3, y: y - size * 1.3, colour: ink, alpha: 1 });
  }

  #paintLabels(to: Context, sprites: readonly Sprite[]): void {
    const [dx, dy, zoom] = this.#options.camera();
    const all =
      this.#layout.detail !== "large" &&
      !this.#playing() &&
      !isAtStep() &&
      sprites.length <= LABELS_WHEN_PAUSED;
    const scale = labelScale(this.#zoom, this.#layout.detail);
    // Larger labels grow upwards, away from the message.
    const higher = 20 * (scale - 1);
    for (const sprite of sprites) {
      const x = sprite.x * zoom + dx;
      const y = sprite.y * zoom + dy;
      // User traffic is continuous, so it is labelled only on hover.
      const isLabelled = all && sprite.message.shape !== "traffic";
      if (isLabelled || this.#isHovered(sprite))
        drawLabel(to, labelOf(sprite), x, y - higher, this.#width, this.#ink, scale);
    }
  }
}
