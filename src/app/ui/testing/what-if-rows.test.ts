import { beforeEach, expect, it, vi } from "vitest";
import { runScenariosInWorkers } from "../../worker/client/scenario-pool";
import type { ScenarioResult } from "../../worker/protocol/protocol";
import { DEFAULT_CONFIG } from "../core/scene/cluster-store";
import {
  submitRecoveryGuess,
  runAllScenarios,
  stopScenarios,
  runWithOtherSeeds,
  useScenarios,
  openWhatIf,
} from "../core/session/scenarios";
import { startSession } from "../core/session/stage";
import { rowsOf } from "../panels/what-if/row-order";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));
vi.mock("../../worker/client/scenario-pool");
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

type Finding = ScenarioResult["finding"];
const FINE: Finding = { key: "nothing", values: {} };
const BAD: Finding = { key: "stuck", values: {} };
const REST = { begins: 0, length: 1, strip: [], grounds: [], least: {}, worstAt: 0, entries: [], hash: "" };

let end = (): void => undefined;
const workers = vi.mocked(runScenariosInWorkers);
const emitResult = (id: string, finding: Finding): void =>
  workers.mock.lastCall?.[2]({ ...REST, id, finding });
/** The last character of each id, and "?" while it has no verdict. */
const rows = (): string =>
  rowsOf(useScenarios.getState())
    .map(({ variation, result }) => `${variation.id.at(-1)}${result ? "" : "?"}`)
    .join(" ");

beforeEach(async () => {
  workers.mockReset().mockImplementation(() => ({
    done: new Promise((resolve) => (end = resolve)),
    stop: () => end(),
  }));
  await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 3 });
});

it("shows all rows at once, and ranks them only when their batch has ended or is stopped", async () => {
  const first = openWhatIf("drain worker");
  expect(rows()).toBe("1? 2? 3?");
  await vi.waitFor(() => expect(workers).toHaveBeenCalled());
  emitResult("drain worker-3", BAD);
  emitResult("drain worker-1", FINE);
  expect(rows()).toBe("1 2? 3");
  stopScenarios();
  await first;
  expect(rows()).toBe("3 1");

  const rest = runAllScenarios();
  emitResult("drain worker-2", BAD);
  expect(rows()).toBe("3 1 2");
  end();
  await rest;
  expect(rows()).toBe("2 3 1");

  void runWithOtherSeeds();
  expect(rows()).toBe("2 3 1");
});

it("shows a setting's values after the guess, and keeps their order", async () => {
  await openWhatIf("replicas");
  expect(rows()).toBe("");
  const all = submitRecoveryGuess(undefined);
  const { variations } = useScenarios.getState();
  const shown = (): unknown => rowsOf(useScenarios.getState()).map(({ variation }) => variation);
  expect(shown()).toEqual(variations);
  for (const [at, { id }] of variations.entries()) emitResult(id, at === 2 ? BAD : FINE);
  end();
  await all;
  expect(shown()).toEqual(variations);
});
