/** Presents decks that are written in Markdown, against a real cluster. */
import { readFileSync } from "node:fs";
import { beforeAll, expect, it, vi } from "vitest";
import example from "../../lessons/deck/testdata/self-healing.txt?raw";
import { step, topTrack } from "../core/playback/tracks";
import { currentScene, DEFAULT_CONFIG, useCluster } from "../core/scene/cluster-store";
import { startSession } from "../core/session/stage";
import { useSlide, type Slide } from "../core/session/slide";
import { listDeck, listedDeck, showOpenedDeck } from "../teach/deck/deck-list";
import { readDeckFile, writeDeck } from "../teach/deck/deck-file";
import { leaveDeck, presentDeck, showStepAt } from "../teach/deck/presentation";
import { usePresentation } from "../teach/deck/presentation-store";
import { loadMoment, momentsOf } from "../teach/deck/slide-moments";
import { useSlideReview } from "../teach/deck/slide-review";
import { faultOf } from "../teach/deck-editor/slide-faults";
import { addLectureToDeckList } from "../teach/lecture/load";
import { DEFAULT_LECTURE } from "../../lessons/units/lectures";

vi.hoisted(() => vi.stubGlobal("BroadcastChannel", vi.fn()));
vi.stubGlobal("requestAnimationFrame", () => 0);
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.mock("../teach/deck/record-ahead", () => ({ recordAhead: vi.fn(), stopRecordingAhead: vi.fn() }));

const slide = (): Slide => useSlide.getState().slide!;
const put = (text: string, name = "talk"): void =>
  showOpenedDeck(name, { text, attachments: {} }, "external");
const block = (name: string, ...rows: string[]): string => `\`\`\`${name}\n${rows.join("\n")}\n\`\`\`\n`;
const HEAD = "---\ncluster: { masters: 1, workers: 2, traffic: 0 }\n---\n";
const sentences = (): string[] => topTrack().steps.map(({ caption }) => caption.sentence);
const podNames = (): string[] =>
  Object.values(currentScene()!.pods)
    .flatMap(({ namespace, shortName }) => (namespace === "default" ? shortName : []))
    .toSorted();

beforeAll(() => startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 0 }));

it("presents a text slide, and a slide whose moves choose a pod", async () => {
  put(example);
  await presentDeck(0);
  expect(slide()).toMatchObject({ title: "Today", stepCount: 1, body: { isTitle: false } });
  step(1);
  await expect.poll(() => slide().index, { timeout: 60_000 }).toBe(1);
  const [pod = ""] = /web-[\w-]+/.exec(sentences()[1]!) ?? [];
  expect(podNames()).toContain(pod);
  expect(slide()).toMatchObject({ stepCount: 4, problems: undefined, code: { excerpts: [{ name: "web" }] } });
  await showStepAt(3);
  expect(slide()).toMatchObject({
    question: { state: "answered" },
    caption: { more: expect.stringContaining(pod) },
  });
  expect(podNames()).toSatisfy((names: string[]) => names.length === 3 && !names.includes(pod));
  expect(useSlideReview.getState().marks).toEqual([]);
});

it("shows changed words, steps and conditions without a replay, and keeps a slide that no longer parses", async () => {
  const { epoch } = useCluster.getState();
  const edited = example
    .replace("Three pods run again.", "Healed.")
    .replace("is 3`", "is 4`")
    .replace("pods-created", "quorum-lost");
  put(edited.replace("## Today", "## New\n\n## Today"));
  expect(slide()).toMatchObject({ index: 2, step: 2, caption: { sentence: "Healed." } });
  expect(slide().problems).toEqual(['The step "quorum-lost" never occurs.']);
  expect(useSlideReview.getState().marks).toEqual([
    { row: 25, message: 'The step "quorum-lost" never occurs.' },
    { row: 26, message: '"web.ready is 4" does not hold: the value is 3' },
  ]);
  put(edited.replace("show: loops", "show: lo"));
  expect([slide().caption?.sentence, useCluster.getState().epoch]).toEqual(["Healed.", epoch]);
});

it("replays changed moves, and reports those that fail on their slide", async () => {
  put(example.replace("wait 20 s", "$ kubectl get pods --watch\npower off worker-9\nwait 20 s"));
  await expect.poll(() => slide().problems?.length, { timeout: 60_000 }).toBe(2);
  expect(slide().problems).toEqual([
    expect.stringContaining("does not end"),
    expect.stringContaining("worker-9"),
  ]);
  await expect.poll(() => useSlideReview.getState().marks.map(({ row }) => row)).toEqual([19, 20]);
  await presentDeck(0);
  expect(listedDeck().slides.map((one) => faultOf(listedDeck(), one))).toEqual([
    undefined,
    { isError: true, message: expect.stringContaining("does not end") },
  ]);
});

it("runs until the story ends, continues a cluster, and finds the instant of a condition", async () => {
  const steps = ["- when `web.pods is 5`", "- when `web.ready is 5`", "  $ kubectl get deployment web"];
  const second =
    block("do", "scale web to 5", "wait until kubectl get deployment web prints 5/5") +
    block("steps", ...steps);
  put(`${HEAD}## One\n${block("do", "delete a pod of web")}## Two\ncluster: previous\n${second}`, "chain");
  await presentDeck(0);
  expect(sentences().join(" ")).toMatch(/You deleted.*creates.*scheduler.*ready/is);
  await showStepAt(Infinity);
  const [names, end] = [podNames(), useCluster.getState().clock.time];
  expect(useCluster.getState().clock.time - usePresentation.getState().shown!.time).toBeLessThan(60e6);
  await presentDeck(1);
  expect([podNames(), currentScene()!.time]).toEqual([names, end]);
  expect(useCluster.getState().clock.marks.map(({ setup }) => setup)).toEqual([true, undefined]);
  await showStepAt(1);
  expect(currentScene()!.workloads["Deployment/default/web"]).toMatchObject({ reallyReady: 3 });
  await showStepAt(2);
  await expect
    .poll(() => slide().code, { timeout: 60_000 })
    .toMatchObject({ output: expect.stringMatching(/web +\d\/5/) });
  expect(useCluster.getState().pinned?.cluster).toBe("ahead");
});

it("reports a marked text that is not in the output at its line", async () => {
  const command = ["  $ kubectl get deployments", "  mark: web   3/3", "  mark: Pending"];
  put(`${HEAD}## One\n${block("steps", "- start", "  mark: a word", "- same", ...command)}`, "marks");
  await presentDeck(0);
  expect(slide().caption?.sentence).toBe("mark: a word");
  const message = 'The marked text "Pending" does not occur in the output.';
  await expect.poll(() => slide().problems, { timeout: 60_000 }).toEqual([`Line 11: ${message}`]);
  expect(useSlideReview.getState().marks).toEqual([{ row: 7, message }]);
  await showStepAt(1);
  expect(slide()).toMatchObject({ caption: null, code: { mark: ["web   3/3", "Pending"] } });
});

it("shows the errors of a slide that never parsed, and keeps a written deck in a JSON file", async () => {
  put(example.replace("[x]", "[ ]"), "broken");
  expect((await loadMoment(listedDeck().slides[1]!)).problems).toEqual([
    expect.stringMatching(/^Line 24: mark/),
  ]);
  put(example, "json");
  const file = writeDeck(await momentsOf(listedDeck()));
  showOpenedDeck("json", await readDeckFile(file, "external"), "external");
  expect(listedDeck().text).toMatch(
    /## Today\n\n- What.*```steps.*yaml: deployment\/web replicas.*for the handout/s,
  );
  const [, written] = JSON.parse(file).moments;
  const [, kept] = JSON.parse(writeDeck(await momentsOf(listedDeck()))).moments;
  expect({ ...kept, plays: undefined }).toEqual({ ...written, plays: undefined });
  await presentDeck(1);
  expect(slide()).toMatchObject({ stepCount: 4, problems: undefined });
});

it("plays a slide whose deadline has an unknown unit, and never meets that condition", async () => {
  const steps = block("steps", "- start", "- end `within 40 sek web.wanted is 4`");
  const until = 'wait until kubectl get deployment api -o name | wc -l fails with "not found"';
  put(
    `${HEAD}## One\n${block("do", "scale web to 4", until, "wait 5 s")}${steps}## Two\ncluster: previous\n`,
    "unit",
  );
  await presentDeck(0);
  await showStepAt(1);
  expect(currentScene()!.workloads["Deployment/default/web"]).toMatchObject({ want: 4 });
  expect(slide().problems).toEqual([expect.stringMatching(/^Line 12: cannot parse .* at "40 sek"/)]);
  expect(useSlideReview.getState().marks).toMatchObject([
    { message: expect.stringContaining("does not hold") },
  ]);
  expect(listedDeck().slides[1]!.written.problems).toEqual([]);
});

it("plays the example in the manual", async () => {
  put(/^````markdown\n(.*?)^````$/ms.exec(readFileSync("docs/writing-decks.md", "utf8"))![1]!, "manual");
  expect(
    [listedDeck(), ...listedDeck().slides.map(({ written }) => written)].flatMap(({ problems }) => problems),
  ).toEqual([]);
  await presentDeck(2, Infinity);
  expect(slide()).toMatchObject({ step: 3, problems: undefined, question: { state: "answered" } });
  await expect
    .poll(() => slide().code, { timeout: 60_000 })
    .toMatchObject({ output: expect.stringMatching(/^NAME.*(\nshop-.*Running.*){2}\n$/) });
  expect(useSlideReview.getState()).toMatchObject({ slideId: listedDeck().slides[2]!.id, marks: [] });
});

it("warns of `ready` beside pods that are not reported as Ready, and says when a slide ends", async () => {
  const probe = { readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 20 } };
  const spec = JSON.stringify({ spec: { containers: [{ name: "tickets", image: "nginx", ...probe }] } });
  const run = `$ kubectl run tickets --image=nginx --overrides='${spec}'`;
  const deck = (property: string): string =>
    `${HEAD}## Tickets\n${block("do", run, `wait until pod tickets.${property} is yes`)}` +
    block("steps", `- end \`pod tickets.${property} is yes\``, "- after 10 s").replace(
      "- end",
      "- start\n- end",
    );
  put(deck("ready"), "probe");
  await presentDeck(0);
  const warning = expect.stringContaining('write "believed"');
  expect(useSlideReview.getState().marks).toEqual([
    { row: 8, message: expect.stringMatching(/"do" block ends after \d(?:\.\d)? s/) },
    { row: 3, message: warning },
    { row: 7, message: warning },
  ]);
  put(deck("believed"), "reported");
  await presentDeck(0);
  expect(useSlideReview.getState().marks).toEqual([]);
});

it("asks a question after the text steps that open its slide", async () => {
  const steps = block("steps", "- start show=title", "  Part 2", "- same", "  Three pods run.", "- end");
  const question = block("question", "How many?", "", "- [x] Four", "- [ ] Three");
  put(`${HEAD}## Scaling\n${question}${block("do", "scale web to 4", "wait 5 s")}${steps}`, "divider");
  await presentDeck(0);
  const shown = [];
  for (let at = 0; at < slide().stepCount; at++) {
    await showStepAt(at);
    shown.push([slide().body?.markdown, slide().question?.state, podNames().length]);
  }
  expect(shown).toEqual([
    ["Part 2", undefined, 3],
    [undefined, undefined, 3],
    [undefined, "asked", 3],
    [undefined, "answered", 4],
  ]);
});

it("shows a lecture's title before its first slide's moves have run", async () => {
  await leaveDeck();
  const actionCounts: number[] = [];
  const unsubscribe = useSlide.subscribe(
    (state) => state.slide && actionCounts.push(useCluster.getState().clock.done),
  );
  listDeck((await addLectureToDeckList(DEFAULT_LECTURE)).id);
  await presentDeck(0);
  unsubscribe();
  expect(actionCounts[0]).toBe(0);
  expect(actionCounts.at(-1)).toBeGreaterThan(0);
});
