import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { LOG_FORMAT, type ClassEntry } from "../../../class/entry";
import type { Board } from "../../../class/board";
import { DEFAULT_VIEW, type ViewState } from "../../../../shared/contracts/views";
import { DEFAULT_CONFIG, useCluster } from "../../core/scene/cluster-store";
import { useMapDetails } from "../../core/settings/map-details";
import { getLayer, resetNavigation, updateDiagram, useNavigation } from "../../core/navigation/navigation";
import { useTestReports } from "../../learn/controller-editor/tests/test-report";
import { chooseAnswer, goAlone, joinClass, useStudent } from "./student";

const view: ViewState = { ...DEFAULT_VIEW, view: "sequence", namespace: "shop", root: 4, row: 2 };
const place = { component: "kube-apiserver" } as const;
const progress = { exercise: "site", running: true, results: [], expanded: null, error: null } as const;
const report = { shows: "results", progress } as const;
const LOG: ClassEntry[] = [
  { t: "tests", report },
  { t: "view", view, gap: false, zones: true, providerMachines: true },
  { t: "inside", inside: { place, following: false, told: null } },
];

vi.mock("./reconnect", () => ({ stayConnected: (_: unknown, enter: () => void) => enter() }));
vi.mock("../../../class/open-logs", () => ({
  fetchClassOffer: undefined,
  openLogs: () => ({
    onConnected: () => undefined,
    class: {
      read: (_: number, listener: (entry: ClassEntry) => void) => LOG.map((entry) => listener(entry)),
    },
    students: { append: () => Promise.resolve(1) },
  }),
}));

afterEach(() => void vi.useRealTimers().unstubAllGlobals());

function anotherSession(): void {
  resetNavigation();
  useMapDetails.setState(useMapDetails.getInitialState());
  useCluster.setState(({ session }) => ({ session: session + 1 }));
}

it("restores the teacher's view when the cluster starts after the view was received", async () => {
  vi.useFakeTimers().stubGlobal("document", new EventTarget());
  await joinClass();
  anotherSession();
  expect([useNavigation.getState().diagram, getLayer("inside")?.place]).toEqual([view, place]);
  expect(useMapDetails.getState()).toEqual({ zones: true, providerMachines: true, addresses: null });
  useStudent.setState({ alone: true });
  anotherSession();
  expect([useNavigation.getState().diagram.root, getLayer("inside")?.place]).toEqual([null, undefined]);
});

it("draws the parts that a slide hid once the student works alone", async () => {
  vi.useFakeTimers().stubGlobal("document", new EventTarget());
  useStudent.setState({ alone: false });
  await joinClass();
  const whole: ViewState = { ...DEFAULT_VIEW, view: "loops" };
  updateDiagram({ ...whole, parts: ["etcd"], newParts: ["etcd"], loops: ["scheduler"] });
  goAlone();
  expect(useNavigation.getState().diagram).toEqual(whole);
});

it("shows the teacher's tests, and drops them when a cluster begins without any", async () => {
  vi.useFakeTimers().stubGlobal("document", new EventTarget());
  useStudent.setState({ alone: false });
  await joinClass();
  expect(useTestReports.getState().teacher).toEqual(report);
  LOG.push({ t: "begin", format: LOG_FORMAT, engine: "", config: DEFAULT_CONFIG });
  await joinClass();
  expect(useTestReports.getState().teacher).toBeNull();
});

it("shows a student's own answer again when the teacher returns to its question", async () => {
  vi.useFakeTimers().stubGlobal("document", new EventTarget());
  chooseAnswer("first", 1);
  chooseAnswer("second", 0);
  const board = { question: { id: "first" } } as Board; // Only the question's id is read.
  LOG.push({ t: "board", board });
  await joinClass();
  expect(useStudent.getState().answer).toEqual({ question: "first", choice: 1 });
});

it("warns of an undelivered vote also after a reload", async () => {
  const entries = LOG.splice(0);
  onTestFinished(() => void LOG.push(...entries));
  const stored = new Map([
    ["kubarium.class.answer", "q 1"],
    ["kubarium.class.undelivered", "q"],
  ]);
  vi.useFakeTimers().stubGlobal("document", new EventTarget());
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
  });
  useStudent.setState({ isVoteUndelivered: false });
  await joinClass();
  await vi.advanceTimersByTimeAsync(7000);
  expect(useStudent.getState()).toMatchObject({
    answer: { question: "q", choice: 1 },
    isVoteUndelivered: true,
  });
});

it("restores each question's answer after a reload, and none for another class's question", async () => {
  const entries = LOG.splice(0);
  onTestFinished(() => void LOG.splice(0, Infinity, ...entries));
  vi.useFakeTimers().stubGlobal("document", new EventTarget());
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => (key.endsWith("answer") ? "a-1 1\na-2 0" : null),
  });
  const answerAt = async (id: string): Promise<unknown> => {
    LOG.splice(0, Infinity, { t: "board", board: { question: { id } } as Board });
    await joinClass();
    const { answer } = useStudent.getState();
    return answer?.question === id ? answer.choice : null;
  };
  expect([await answerAt("b-1"), await answerAt("a-1")]).toEqual([null, 1]);
});
