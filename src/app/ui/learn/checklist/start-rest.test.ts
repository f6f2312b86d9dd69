import { afterEach, expect, it, vi } from "vitest";
import type { MissingStart } from "../../../../scene/model/checklist";
import { useCluster } from "../../core/scene/cluster-store";
import { send } from "../../core/session/session-transport";
import { startRest } from "./start-rest";

const checklist = vi.hoisted((): { missing: MissingStart[] } => ({ missing: [] }));
vi.mock("../../core/scene/displayed-scene", () => ({
  currentRecording: () => ({ head: { scene: { checklist } } }),
}));
vi.mock("../../core/playback/time-navigation", () => ({ branchAtViewedInstant: () => Promise.resolve() }));
vi.mock("../../core/playback/controls", () => ({ play: vi.fn() }));
vi.mock("../../core/actions/requests", () => ({ attempt: vi.fn() }));
vi.mock("../../core/session/session-transport", () => ({ send: vi.fn(() => Promise.resolve()) }));

afterEach(() => void vi.useRealTimers());

it("starts a component only after the previous effect and its caption", async () => {
  vi.useFakeTimers();
  const frame = async (seconds: number, speed: number, due: boolean): Promise<void> => {
    checklist.missing = [{ host: "master-1", component: "kube-apiserver", due }];
    useCluster.setState(({ clock }) => ({
      status: "running",
      clock: { ...clock, playing: true, speed, time: seconds * 1e6 },
    }));
    await vi.advanceTimersByTimeAsync(1000);
  };
  await frame(0, 1, false);
  startRest();
  await frame(1, 1, false);
  await frame(2, 1, true);
  await frame(2.6, 0, true);
  expect(send).not.toHaveBeenCalled();
  await frame(3, 1, true);
  expect(send).toHaveBeenCalledExactlyOnceWith(
    { t: "command", command: { type: "start-component", host: "master-1", component: "kube-apiserver" } },
    "script",
  );
});
