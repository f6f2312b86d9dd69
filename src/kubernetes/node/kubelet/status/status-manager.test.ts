import { expect, it } from "vitest";
import { pods } from "../../../api/kinds/pod";
import { isPodReady } from "../../../api/objects/meta";
import { forbidden, unauthorized } from "../../../api/requests/status";
import type { Pod, PodStatus } from "../../../api/types";
import { SECOND } from "../../../../machine/kernel/time";
import { fakeWorld } from "../../../../testing/harness/fake-world";
import { makePod } from "../../../../testing/harness/scheduling";
import { PodManager } from "../pods/pod-manager";
import { StatusManager } from "./status-manager";

const READY: PodStatus = { phase: "Running", conditions: [{ type: "Ready", status: "True" }] };
const NOT_READY: PodStatus = { phase: "Running", conditions: [{ type: "Ready", status: "False" }] };

/** A status manager whose only pod has this status in the API and in the kubelet's cache. */
function setup(status: PodStatus) {
  const { api, start, clientOf, run } = fakeWorld();
  const process = start("kubelet", function* () {
    yield 3600 * SECOND;
  });
  const cache = new PodManager();
  const statuses = new StatusManager(process, clientOf(process), cache);
  const stored = (): Pod => api.get<Pod>("pods", "default", "p")!;
  const write = (next: PodStatus): void =>
    api.change("pods", "default", "p", (pod: Pod) => ({ ...pod, status: next }));
  api.create(pods, makePod("p"));
  write(status);
  cache.set(stored());
  /** Marks the pod as the node lifecycle controller does, and delivers the watch event. */
  const markNotReady = (): void => {
    write(NOT_READY);
    cache.set(stored());
    statuses.observe(stored().metadata.uid, stored());
  };
  return { api, run, statuses, stored, markNotReady };
}

it("corrects an external status write that arrives before the pod's first sync ends", () => {
  const { run, statuses, stored, markNotReady } = setup(READY);
  const stale = stored();
  markNotReady();
  statuses.set(stale, READY);
  run(11);
  expect(isPodReady(stored())).toBe(true);
});

it("corrects an external status write that arrives while the first report is queued", () => {
  const { run, statuses, stored, markNotReady } = setup(READY);
  statuses.set(stored(), READY);
  markNotReady();
  run(11);
  expect(isPodReady(stored())).toBe(true);
});

it("corrects an external status write whose watch event arrives before the patch response", () => {
  const { api, run, statuses, stored, markNotReady } = setup(NOT_READY);
  statuses.set(stored(), READY);
  while (!isPodReady(stored())) api.kernel.step();
  markNotReady();
  run(11);
  expect(isPodReady(stored())).toBe(true);
});

it.each([unauthorized(), forbidden({ group: "", resource: "pods" }, "p", "denied")])(
  "retries a status update that was rejected with $code",
  (rejection) => {
    const { api, run, statuses, stored } = setup(NOT_READY);
    api.refuse = () => rejection;
    statuses.set(stored(), READY);
    run(25);
    expect(isPodReady(stored())).toBe(false);
    api.refuse = () => undefined;
    run(11);
    expect(isPodReady(stored())).toBe(true);
  },
);
