/** Tests the clock and the action lock of the lesson player against a real session. */
import { expect, it, vi } from "vitest";
import type { Pace } from "../../worker/protocol/protocol";
import { parseCustomLesson } from "../lessons/catalog";
import { SECOND } from "../lessons/moves";
import { openLesson, toStep } from "../lessons/player";
import { usePlayer } from "../lessons/player-state";
import { useCluster } from "../store/cluster-store";
import { run, send, startSession } from "../store/session";
import { passWallTime } from "./same-thread";

vi.stubGlobal("requestAnimationFrame", () => 0);
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.mock("../store/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));
vi.mock("../store/worker-connection", () => import("./same-thread"));

const block = (name: string, text: string): string => `\`\`\`${name}\n${text}\n\`\`\`\n`;
const now = (): number => useCluster.getState().clock.time;
const powerOff = (host: string): Promise<unknown> => run({ type: "power-off", host });

async function open(condition: string, rest = ""): Promise<void> {
  const header = "---\nformat: 1\ntitle: t\nminutes: 1\ncluster: { masters: 1 }\n---\n## One\nLook.\n";
  const step = block("check", `- Goal \`${condition}\``) + block("do", "power off worker-1");
  const entry = parseCustomLesson("t.md", header + step + rest);
  if (!("lesson" in entry)) throw new Error(JSON.stringify(entry));
  await startSession(entry.lesson.cluster);
  await openLesson(entry);
}

it.each<Pace>([{ mode: "director" }, { mode: "speed", speed: 1000 }, { mode: "max" }])(
  "waits for the learner, and stops at the goal at pace $mode",
  async (pace) => {
    await open("worker-1.ready is no");
    await send({ t: "pace", pace });
    const start = now();
    await passWallTime(1000);
    expect(now()).toBe(start);
    await powerOff("worker-1");
    await passWallTime(60_000);
    expect(usePlayer.getState().phase).toBe("why");
    const { story, clock } = useCluster.getState();
    expect(clock.playing).toBe(false);
    expect(now() - story.findLast(({ key }) => key === "node-silent")!.at).toBeLessThan(SECOND / 2);
  },
);

it("stops at the exact end of a wait, and resumes on the next action", async () => {
  await open("worker-1.powered is no", block("wait", "12 s"));
  await send({ t: "pace", pace: { mode: "speed", speed: 1000 } });
  const start = now();
  await powerOff("worker-1");
  await passWallTime(10_000);
  expect(now() - start).toBe(12 * SECOND);
  await powerOff("worker-2");
  expect(useCluster.getState().clock.playing).toBe(true);
});

it("starts the clock on the first action after another view has paused it", async () => {
  await open("worker-1.ready is no");
  await send({ t: "pause" });
  await powerOff("worker-1");
  await passWallTime(100);
  expect(useCluster.getState().clock.playing).toBe(true);
});

it("applies an action made during a setup only after it", async () => {
  const setup = block("setup", "scale web to 4\nwait until web.ready is 4");
  await open("worker-1.powered is no", `## Two\nLook.\n${setup}`);
  await Promise.all([toStep(1), powerOff("master-1")]);
  expect(usePlayer.getState()).toMatchObject({ ready: true, mishaps: [] });
  expect(useCluster.getState().clock.marks.at(-1)?.deed.values).toMatchObject({ host: "master-1" });
});
