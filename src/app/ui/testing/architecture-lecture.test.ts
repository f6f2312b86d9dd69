/** Checks what the architecture lecture claims beyond its steps' conditions. */
import { expect, it, vi } from "vitest";
import english from "../../lessons/units/1-architecture/lecture/en.md?raw";
import { LECTURE_CONFIG } from "../core/scene/cluster-store";
import { parseDeck } from "../teach/deck/deck-list";
import { readDeckFile, writeDeck } from "../teach/deck/deck-file";
import { momentsOf } from "../teach/deck/slide-moments";
import { slideIndexOf } from "../teach/lecture/slide-number";
import { deckOf, playSlide } from "./play-slide";
import { sendToWorker } from "./same-thread";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../teach/deck/recordings/store", () => import("./built-recordings"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const { slides } = parseDeck(english);
const open = (id: string, text = english) => playSlide(text, id);

it("keeps the pods' names from the deletion to the sequence of the scaling", async () => {
  const namesAt = async (id: string, step: number) =>
    Object.values((await open(id)).show(step).pods)
      .map(({ name }) => name)
      .toSorted();
  expect(await namesAt("scaling", 0)).toEqual(await namesAt("controllers", 4));
  expect(await namesAt("watches", 0)).toEqual(await namesAt("scaling", 7));
});

it("places the fourth pod on the worker that has only one", async () => {
  const { show } = await open("scheduler");
  const workersAt = (step: number) =>
    Object.values(show(step).pods)
      .flatMap(({ namespace, node }) => (namespace === "default" ? node.slice(-1) : []))
      .toSorted()
      .join("");
  expect([workersAt(0), workersAt(4)]).toEqual(["112", "1122"]);
});

it("begins with the cluster that the page boots in advance", () => {
  expect(JSON.stringify(slides[0]!.script.cluster)).toBe(JSON.stringify(LECTURE_CONFIG));
});

it("detects the failed worker after about 50 s, and evicts its pod 5 minutes later", async () => {
  const { steps } = await open(
    "worker-failure",
    english
      .replace("- after 15 s `worker-2.ready is yes` `web.ready is 1`", "- power-lost")
      .replace("- after 50 s `worker-2", "- node-silent `worker-2"),
  );
  const secondsOf = (key: string) => steps.find(({ beat }) => beat?.key === key)!.at / 1e6;
  expect(Math.abs(secondsOf("node-silent") - secondsOf("power-lost") - 50)).toBeLessThan(2);
  expect(secondsOf("pods-evicted") - secondsOf("node-silent")).toBeCloseTo(300, -1);
});

it("sends the request through the load balancer and a node's rules, past the control plane", async () => {
  const { steps } = await open("services");
  const [trace] = await sendToWorker({ t: "traces" });
  expect(trace).toMatchObject({ ok: true, id: steps[1]!.view.tour!.trace });
  expect(trace!.hops.map(({ kind }) => kind)).toEqual(["load-balancer", "service", "route", "pod"]);
  expect(JSON.stringify(trace)).not.toContain("master-1");
});

it("has a leader on each master", async () => {
  const { hosts } = (await open("masters")).show(2);
  const leading = Object.values(hosts).filter(({ processes }) =>
    processes.some(({ role }) => role === "leading"),
  );
  expect(leading.map(({ id }) => id)).toEqual(["master-1", "master-2", "master-3"]);
});

it("ends the election with a write that only the failed leader lacks", async () => {
  const { time } = (await open("election")).show(6);
  expect((await sendToWorker({ t: "masters", at: time })).write).toMatchObject({
    copies: ["applied", "missing", "applied"],
    change: { field: "replicas", after: "3", before: ["2", "2", "2"] },
  });
});

it.each([
  ["rolling-update", ["web.rolling is yes", "web.pods is 3", "web.ready is 2", "users.ok is 100"]],
  [
    "masters",
    ["etcd.leader is master-2", "scheduler.leader is master-2", "controllers.leader is not master-1"],
  ],
  ["quorum", ["etcd.writes is yes"]],
])("gives the first button of %s the result that its prose describes", async (id, claims) => {
  const { lines, buttons } = slides.find((slide) => slide.id === id)!;
  const rows = english.split("\n");
  const section = rows.slice(lines.first - 1, lines.last).join("\n");
  const played = /```do\n(.*?)```/s.exec(section)?.[1] ?? "";
  const pressed = [
    // A slide may continue the cluster of those before it.
    ...rows.slice(0, lines.first - 1),
    section.replaceAll(/```(?:do|steps|question)\n.*?```/gs, ""),
    `\`\`\`do\n${played}${buttons[0]!.move}\nwait 40 s\n\`\`\``,
    `\`\`\`steps\n- end ${claims.map((claim) => `\`${claim}\``).join(" ")}\n\`\`\``,
  ];
  const { steps, unmet } = await open(id, pressed.join("\n"));
  expect([steps[0]!.claims, unmet]).toEqual([claims, []]);
});

it("says that users are served only with the answer to the question about them", async () => {
  expect(
    (await open("quorum")).steps.map(({ view }) => !view.diagram.hiddenKinds?.includes("workloads")),
  ).toEqual([false, false, false, true]);
});

it("keeps its steps in a JSON file, and shows their words as text when that is opened", async () => {
  const shownIn = (file: string) =>
    JSON.parse(file).moments.map(({ plays, ...moment }: any) => ({
      ...moment,
      steps: plays.steps.map((step: any) => ({
        ...step,
        view: { status: false, ...moment.view, ...step.view },
      })),
    }));
  const file = writeDeck(await momentsOf(deckOf(english)));
  const { text } = await readDeckFile(file, "own");
  expect(text.match(/^`{3,}steps/gm)).toHaveLength(slides.length);
  expect(shownIn(writeDeck(await momentsOf(deckOf(text))))).toEqual(shownIn(file));
});

it("opens the nearest slide for a number that does not exist", () => {
  const numbers = [null, "", "x", "-3", "0", "1", "6.7", "7)", "20", "21", "1e999"];
  expect(numbers.map((slide) => slideIndexOf(slide, 20))).toEqual([0, 0, 0, 0, 0, 0, 6, 6, 19, 19, 19]);
});
