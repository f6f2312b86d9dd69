/** Sends the queries with which any screen draws a slide's step, by the functions that the views use. */
import { placeOfPath } from "../../../../shared/contracts/components";
import type { RequestTrace } from "../../../../shared/contracts/request-trace";
import type { ClusterClient } from "../../../worker/client/client";
import type { Scene } from "../../../worker/protocol/protocol";
import type { ClusterState } from "../../core/scene/cluster-store";
import { inspectRequest } from "../../core/scene/inspect-request";
import { queriedTime } from "../../core/scene/use-query";
import type { MomentView } from "../../core/session/moment-view";
import { valuesAmong } from "../../core/session/pointed-values";
import type { Slide } from "../../core/session/slide";
import { endOfSetup } from "../../core/session/slide-setup";
import { isUnschedulable } from "../../core/settings/capacity";
import { comparedName, earlierName, podRequest, targetOf, withSecrets } from "../inside/pod/query";
import { insideRequest, narratedSince } from "../inside/query";
import { exactTimeOf, loopsRequest, plainLoopsRequest, recentBeat, selectedWorkload } from "../loops/query";
import { packetAt, type Packet } from "../machines/addresses/packet";
import { addressesRequest, hostOf, nodesOf, selectedService, serviceOf } from "../machines/addresses/query";
import { needsMastersView } from "../machines/etcd/masters-query";
import { chainsRequest, disksRequest, mastersRequest, pictureOf } from "../machines/placement/query";
import { chartRequest } from "../objects/chart/query";
import { justScaled, objectsRequest, selectedMark } from "../objects/query";
import { releaseRequest } from "../objects/release/query";
import { beatShown } from "../selection/beat-shown";
import { sequenceRequest } from "../sequence/query";
import { applicationRequest, scalingOf, usersNamespaceOf } from "../shared/application-query";
import { focusOf, pastActionCount } from "../shared/focus";
import { followableIds } from "../shared/followable";
import { pointedNames } from "../shared/pointed-names";
import { excerptRequest } from "../slide/excerpt-query";
import { requestStops } from "../tour/request/request-stops";
import { TraceMap } from "../tour/request/trace-map";

/** The page's state while it shows a step. */
export interface ShownStep {
  readonly state: ClusterState;
  readonly scene: Scene;
  /** The scene with which the picture is compared. */
  readonly before: Scene | undefined;
  readonly view: MomentView;
  readonly slide: Slide;
}

type Send = ClusterClient["send"];

interface Context extends ShownStep {
  readonly send: Send;
  /** Undefined if the cluster is at the step. */
  readonly at: number | undefined;
  /** The time of `before`, if there is one. */
  readonly since: readonly number[];
  /** The namespaces that the slide's Objects view has shown so far. */
  readonly namespaces: Set<string | undefined>;
}

async function queryLoops({ send, state, scene, view, at, since }: Context): Promise<void> {
  const [selectedId, candidates] = [view.selected?.id ?? "", followableIds(scene)];
  const { story, clock } = state;
  const marks = clock.marks.slice(0, pastActionCount(clock.marks, scene.time));
  const workload =
    selectedWorkload(scene, selectedId, candidates) ?? focusOf({ scene, candidates, marks, story });
  const highlighted = beatShown(state) ?? undefined;
  const narrated = { caption: highlighted ?? recentBeat(scene), exactTime: exactTimeOf(scene, highlighted) };
  await send(loopsRequest(scene, { workload, selectedId, ...narrated }, at));
  for (const time of since) await send(plainLoopsRequest(scene, workload, time));
}

async function queryObjects({
  send,
  state,
  scene,
  view,
  slide,
  at,
  since,
  namespaces,
}: Context): Promise<void> {
  const { namespace, workload, hiddenKinds, chart } = view.diagram;
  if (chart !== undefined) {
    await send(chartRequest(chart, valuesAmong(slide.point), at));
    return;
  }
  const selected = selectedMark(view.selected, slide);
  const choice = { namespace: namespace || null, workload, hiddenKinds, selected, isOnSlide: true };
  const captions = [beatShown(state) ?? [], justScaled(state)].flat();
  // The view names the namespace that it showed last, which depends on the way to the step.
  for (const lastNamespace of namespaces) {
    const shown = await send(objectsRequest(choice, { at: at ?? scene.time, lastNamespace }, captions));
    namespaces.add(shown?.namespace);
    for (const time of since) await send(objectsRequest(choice, { at: time, lastNamespace }));
  }
}

async function queryRelease({ send, scene, view, slide, at, since }: Context): Promise<void> {
  const { release = "" } = view.diagram;
  await send(releaseRequest(release, at ?? scene.time, pointedNames(slide, "secret")));
  for (const time of since) await send(releaseRequest(release, time));
}

async function queryApplication({ send, scene, view: { diagram }, at, since }: Context): Promise<void> {
  const { graph } = await send(
    applicationRequest(at ?? scene.time, diagram.namespace || null, scalingOf(diagram)),
  );
  for (const time of since) await send(applicationRequest(time, graph.namespace));
}

async function querySequence({ send, view: { diagram, systemPods }, at }: Context): Promise<void> {
  const { root, depth } = diagram;
  await send(sequenceRequest({ root, depth, systemPods, open: null, replay: false }, at));
}

async function queryPlacement({ send, scene, view, at, since }: Context): Promise<void> {
  const picture = pictureOf(view.diagram.hiddenKinds);
  if (picture === "masters") await send(mastersRequest(at));
  else
    for (const time of [at, ...since])
      await send((picture === "chains" ? chainsRequest : disksRequest)(time));
  if (picture === "chains") return;
  await send(applicationRequest(at ?? scene.time, usersNamespaceOf(scene)));
  const waiting = Object.values(scene.pods).filter(isUnschedulable);
  const [first] = waiting.toSorted((a, b) => a.slot - b.slot);
  if (first && picture === "nodes") await send(inspectRequest({ kind: "pod", uid: first.uid }, at));
}

async function queryAddresses(
  { send, state, scene, view, at, since }: Context,
  packet?: Packet,
): Promise<void> {
  const { selected, addresses } = view;
  const chosen = selectedService(scene, selected?.kind === "service" ? selected.id : "");
  const choice = {
    service: serviceOf(scene, packet, chosen, addresses),
    nodes: nodesOf(state, packet?.hosts ?? []),
    host: hostOf(selected, scene),
    packet,
  };
  for (const time of [at, ...since]) await send(addressesRequest(choice, time));
}

function packetOf(trace: RequestTrace, scene: Scene, stop: number): Packet | undefined {
  const map = new TraceMap(trace, scene.pods);
  const count = requestStops(trace, map.nameOf).length;
  const { request } = map.explain(Math.max(0, Math.min(stop, count - 1)), count);
  return request && packetAt(request);
}

async function queryMachines(context: Context): Promise<void> {
  const { tour, addresses, diagram } = context.view;
  const trace = (await context.send({ t: "traces" })).find(({ id }) => id === tour?.trace);
  const packet = trace && packetOf(trace, context.scene, tour?.stop ?? 0);
  if (packet) await queryAddresses(context, packet);
  if (needsMastersView(context.scene)) await context.send(mastersRequest(context.at));
  // Until the tour's code has loaded, the picture has no packet.
  if (typeof addresses === "string") await queryAddresses(context);
  else if (!packet && diagram.hiddenKinds?.length) await queryPlacement(context);
}

async function queryInside({ send, state, scene, before, view, slide, at, since }: Context): Promise<void> {
  const { path = "", round, detail, station } = view.inside ?? {};
  const place = placeOfPath(path);
  if (!place) return;
  const { pod } = place;
  if (!pod) {
    await send(
      insideRequest({ ...place, round, detail }, narratedSince(station, endOfSetup(state, slide)), at),
    );
    return;
  }
  const target = targetOf(pod, place.isolation !== undefined);
  const viewed = await send(podRequest({ ...withSecrets(target, pointedNames(slide, "secret")), at }));
  const name = earlierName(pod.name, viewed?.uid ?? "", scene, before);
  for (const time of since) await send(podRequest({ ...target, name, at: time }));
  const compared = comparedName(target, pointedNames(slide, "pod"));
  if (compared) await send(podRequest({ ...target, name: compared, at }));
}

async function queryCode({ send, slide: { code }, at }: Context): Promise<void> {
  if (code?.kind !== "yaml") return;
  for (const excerpt of code.excerpts)
    for (const time of code.since === null ? [at] : [at, code.since])
      await send(excerptRequest(excerpt, time));
}

const DIAGRAMS: Readonly<Record<MomentView["diagram"]["view"], (context: Context) => Promise<void>>> = {
  machines: queryMachines,
  loops: queryLoops,
  objects: (context) => (context.view.diagram.release ? queryRelease : queryObjects)(context),
  traffic: queryApplication,
  sequence: querySequence,
};

/** A query that fails is left to the live cluster, so that the view reports its error. */
export async function sendStepQueries(steps: readonly ShownStep[], send: Send): Promise<void> {
  const namespaces = new Set<string | undefined>([undefined]);
  for (const step of steps.filter(({ slide }) => !slide.body)) {
    const { state, view, slide } = step;
    const context = {
      ...step,
      send,
      namespaces,
      at: queriedTime(state),
      since: slide.since ? [slide.since.time] : [],
    };
    await Promise.allSettled([
      (view.inside ? queryInside : DIAGRAMS[view.diagram.view])(context),
      queryCode(context),
    ]);
  }
}
