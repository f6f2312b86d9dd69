/** The stage must not draw an effect before its caption, however the work is spread over frames. */
import "../../../engine/lazy/whole";
import { expect, it, vi } from "vitest";
import { DEFAULT_CLUSTER } from "../../../cluster/default-cluster";
import { Session } from "../../worker/host/session";
import type { HistoryEntry, PageRequest, PositionResponse } from "../../worker/protocol/protocol";
import { currentScene } from "../core/scene/cluster-store";
import { forgetRecordings, onFrame, onSnapshot } from "../core/scene/displayed-scene";

vi.stubGlobal("matchMedia", () => ({ matches: false }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const FRAME_MS = 16;
const FRAMES = 880;
const config = { ...DEFAULT_CLUSTER, masters: 1, traffic: 1 };

function request(session: Session, message: Exclude<PageRequest, { t: "bridge" | "focus" }>): unknown {
  let response: unknown;
  session.handle(message, (value) => (response = value));
  return response;
}

function scaleUp(session: Session): void {
  const path = "/apis/apps/v1/namespaces/default/deployments/web/scale";
  const body = { metadata: { name: "web" }, spec: { replicas: 4 } };
  request(session, { t: "request", request: { method: "PUT", path, body } });
}

/** @returns the captions in the order shown, each with the states in which the new pod was drawn beside it */
function watchStage(session: Session, beforeFrame: (frame: number) => void): Map<string, Set<string>> {
  forgetRecordings();
  const drawn = new Map<string, Set<string>>();
  let oldPods: string[] | undefined;
  for (let frame = 0; frame < FRAMES; frame++) {
    beforeFrame(frame);
    session.tick(FRAME_MS);
    const update = session.frame(frame);
    if (update?.t === "snapshot") onSnapshot(update);
    if (update?.t === "frame") onFrame(update);
    const { pods = {}, beat } = currentScene() ?? {};
    const known = (oldPods ??= Object.keys(pods));
    const pod = Object.values(pods).find(({ uid }) => !known.includes(uid));
    const key = beat?.key ?? "none";
    drawn.set(
      key,
      (drawn.get(key) ?? new Set<string>()).add(pod ? (pod.node ? "bound" : "pending") : "absent"),
    );
  }
  return drawn;
}

const EXPECTED: [string, Set<string>][] = [
  ["none", new Set(["absent"])],
  ["deployment-scaled", new Set(["absent"])],
  ["replicaset-scaled", new Set(["absent"])],
  ["pods-created", new Set(["pending"])],
  ["pods-placed", new Set(["bound"])],
];

function playingSession(clock: () => number): Session {
  const session = new Session(clock);
  request(session, { t: "init", config, withStandby: false });
  request(session, { t: "play" });
  return session;
}

it("draws a new pod only with its caption when a beat's window takes several frames", () => {
  let wall = 0;
  const session = playingSession(() => (wall += 5));
  const drawn = watchStage(session, (frame) => frame === 1 && scaleUp(session));
  expect([...drawn].slice(0, EXPECTED.length)).toEqual(EXPECTED);
});

it("draws a new pod only with its caption for a student who follows a teacher", () => {
  const teacher = playingSession(() => 0);
  const student = new Session(() => 0);
  // `stand` responds with the position.
  const position = () => request(teacher, { t: "stand" }) as PositionResponse;
  const history = (): readonly HistoryEntry[] => teacher.cluster?.history.entries ?? [];
  const stand = position();
  request(student, { t: "follow", lead: { engine: stand.engine, config, entries: [], stand } });
  let kept = 0;
  const drawn = watchStage(student, (frame) => {
    if (frame === 1) scaleUp(teacher);
    teacher.tick(FRAME_MS);
    if (frame % 60 !== 59) return;
    request(student, { t: "led", kept, entries: history().slice(kept), stand: position() });
    kept = history().length;
  });
  expect([...drawn].slice(0, EXPECTED.length)).toEqual(EXPECTED);
});
