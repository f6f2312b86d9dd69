/** Paints the users' successful requests, lost calls and blocked connections onto the canvas. Independent of React. */
import type { MessageView } from "../../../../worker/protocol/protocol";
import type { Point } from "../../shared/kit/geometry";
import { shapeOf } from "../../shared/kit/pod-state";
import { podsOn } from "../../shared/use-scene";
import { textSizeOf } from "../layout/card-plans";
import type { Route, Router, StageGeometry } from "../wires/routes";
import { createRouter, pointAlongRoute } from "../wires/routes";
import { boundsOf, CroppedCanvas } from "./cropped-canvas";
import type { CanvasPalette } from "./draw";
import { canvasPaletteOf, drawCross, drawLabel, drawNoEntry, drawRequest } from "./draw";
import { markOf, type MarkKind } from "./traffic-marks";

interface PainterOptions {
  /** Reduced motion: no request travels. */
  readonly still: boolean;
  readonly camera: () => readonly [number, number, number];
}

interface Mark {
  readonly kind: MarkKind;
  /** The route is not stored, because it changes with the layout. */
  readonly message: MessageView;
  /** Wall time (ms). */
  readonly start: number;
  /** That of the version of the pod that responded. */
  readonly shape: number;
}

/** A few requests stand for all. Their speed is in stage pixels per millisecond. */
const REQUEST = { intervalMs: 2000, speed: 0.09, maxMs: 10_000 };
const SIGN_MS = { lost: 1000, blocked: 2500 };
const MAX_MARKS = 40;
/** More labels would cover the stage. */
const MAX_POLICY_LABELS = 8;
/** The share of its route at which a lost call ends. */
const LOST_AT = 0.8;
/** Distance of the sign from the destination pod, in pixels. */
const BLOCK_OFFSET = 4;
/** The policy name goes below the pod, where there is usually free space. */
const POLICY_LABEL_OFFSET = 20;
const RADIUS = 7;

type Context = CanvasRenderingContext2D;

export class TrafficPainter {
  readonly #canvas: HTMLCanvasElement;
  readonly #surface: CroppedCanvas;
  readonly #options: PainterOptions;
  readonly #marks = new Map<string, Mark>();
  #colours: CanvasPalette | undefined;
  #layout: StageGeometry;
  #route: Router;
  #width = 0;
  #lastRequestAt = -Infinity;

  constructor(canvas: HTMLCanvasElement, layout: StageGeometry, options: PainterOptions) {
    this.#canvas = canvas;
    this.#surface = new CroppedCanvas(canvas);
    this.#layout = layout;
    this.#route = createRouter(layout, podsOn);
    this.#options = options;
  }

  /** Requests continue along the routes of the new layout. */
  setLayout(layout: StageGeometry): void {
    if (layout === this.#layout) return;
    this.#layout = layout;
    this.#route = createRouter(layout, podsOn);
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

  get isEmpty(): boolean {
    return this.#marks.size === 0;
  }

  /** Takes the messages that were just sent. */
  add(messages: readonly MessageView[], now: number): void {
    for (const message of messages) {
      const { kind, key } = markOf(message) ?? {};
      if (!kind || !key || (this.#marks.size >= MAX_MARKS && !this.#marks.has(key))) continue;
      if (kind === "request") {
        if (this.#options.still || now - this.#lastRequestAt < REQUEST.intervalMs) continue;
        this.#lastRequestAt = now;
      }
      const [machine = "", name] = message.from.split("/");
      const shape = shapeOf(podsOn(machine).find((pod) => pod.name === name)?.version);
      this.#marks.set(key, { kind, message, shape, start: now });
    }
  }

  /** Signs stay for their time, since a paused picture needs them too. */
  endRequests(): void {
    for (const [key, { kind }] of this.#marks) if (kind === "request") this.#marks.delete(key);
  }

  paint(now: number): void {
    this.#surface.clear();
    const shown = [...this.#marks].flatMap(([key, mark]) => {
      const { from, to, via } = mark.message;
      const route = this.#route(from, to, via, !via.includes("load-balancer"));
      const lasts =
        mark.kind === "request"
          ? Math.min(REQUEST.maxMs, (route?.length ?? 0) / REQUEST.speed)
          : SIGN_MS[mark.kind];
      if (route && now - mark.start < lasts) return { ...mark, route, age: (now - mark.start) / lasts };
      this.#marks.delete(key);
      return [];
    });
    if (shown.length === 0 || this.#width === 0) return;
    const camera = this.#options.camera();
    const [dx, dy, zoom] = camera;
    const radius = RADIUS * Math.max(0.6, Math.min(1.4, zoom));
    // A policy's name can reach anywhere.
    const hasLabels = shown.some(({ kind }) => kind === "blocked");
    const routes = shown.map(({ route }) => route);
    const to = this.#surface.begin(hasLabels ? undefined : boundsOf(routes, camera, 2 * radius), now);
    if (!to) return;
    for (const { kind, route, age, shape } of shown) {
      // The route is that of the response.
      if (kind === "request") drawRequest(to, this.#at(route, 1 - age), radius, shape, this.#ink);
      else if (kind === "lost") drawCross(to, ...this.#at(route, LOST_AT), radius, this.#ink);
    }
    // Requests pass behind the names of the Services, the users and the load balancer.
    const { hosts, shown: services } = this.#layout;
    for (const rect of [hosts.get("load-balancer"), hosts.get("users"), ...services.map((one) => one.rect)])
      if (rect) to.clearRect(rect.x * zoom + dx, rect.y * zoom + dy, rect.w * zoom, rect.h * zoom);
    this.#paintBlocks(to, shown, radius);
  }

  /** In the stage's pixels. */
  #at(route: Route, share: number): Point {
    const [dx, dy, zoom] = this.#options.camera();
    const [x, y] = pointAlongRoute(route, share);
    return [x * zoom + dx, y * zoom + dy];
  }

  #paintBlocks(to: Context, marks: readonly (Mark & { readonly route: Route })[], radius: number): void {
    const [, , zoom] = this.#options.camera();
    const named = new Set<string>();
    for (const { message, route } of marks) {
      if (!message.stopped) continue;
      const share =
        message.stopped.at === "sender" ? 1 : 1 - BLOCK_OFFSET / Math.max(BLOCK_OFFSET, route.length);
      const [x, y] = this.#at(route, share);
      drawNoEntry(to, x, y, radius, this.#ink);
      // Label each policy once, not at every pod it isolates.
      const by = message.stopped.by.join(", ");
      if (named.has(by) || named.size >= MAX_POLICY_LABELS) continue;
      named.add(by);
      const size = Math.max(12, textSizeOf(this.#layout.detail) * zoom);
      drawLabel(to, by, [x, y + POLICY_LABEL_OFFSET * zoom], this.#width, this.#ink, size);
    }
  }
}
