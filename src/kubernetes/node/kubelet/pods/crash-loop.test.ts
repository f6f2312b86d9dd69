import { expect, it } from "vitest";
import { formatGoDuration } from "../../../../shared/time/go-duration";
import { SECOND } from "../../../../machine/kernel/time";
import { shell, testNode, web } from "../../../../testing/harness/kubelet-world";

function expectSeconds(duration: number, min: number, max: number) {
  // Relists and retries happen at full seconds.
  expect(duration / SECOND).toBeGreaterThan(min - 1.5);
  expect(duration / SECOND).toBeLessThan(max + 2.5);
}

it("shows Error until the next sync, then CrashLoopBackOff, and restarts when the backoff expires", () => {
  const node = testNode();
  node.boot();
  const { uid } = node.create("p", { containers: [shell("sleep 5; exit 3")] }).metadata;
  const state = () => node.status("p")?.state;
  node.until(() => node.status("p")?.restartCount === 1, 15);
  for (const backoff of [10, 20, 40, 80, 160, 300, 300]) {
    node.until(() => state()?.terminated?.reason === "Error", 10);
    const [timer] = node.view().pod(uid)!.timers;
    expect(timer).toMatchObject({ kind: "crash-loop back-off", container: "main" });
    const syncDelay = Math.min(backoff, 60);
    expectSeconds(
      node.until(() => state()?.terminated === undefined, 100),
      syncDelay,
      syncDelay * 1.5,
    );
    expect(state()?.waiting).toEqual({
      reason: "CrashLoopBackOff",
      message: `back-off ${formatGoDuration(backoff * SECOND)} restarting failed container=main pod=p_default(${uid})`,
    });
    expect(node.status("p")?.lastState?.terminated).toMatchObject({ exitCode: 3, reason: "Error" });
    expect(node.messages("p")).toContain(
      `Back-off restarting failed container main in pod p_default(${uid})`,
    );
    expect(node.pod("p").status).toMatchObject({ phase: "Running", podIP: "10.244.1.2" });
    node.until(() => state()?.running !== undefined, 300);
    expectSeconds(node.kernel.now - timer!.start, backoff, backoff + syncDelay / 2);
    expectSeconds(node.kernel.now - timer!.end, 0, 0);
  }
});

it("shows ErrImagePull for 10 to 15 s before ImagePullBackOff", () => {
  const node = testNode();
  node.boot();
  node.create("p", { containers: [web({ image: "kubarium/nothing:1" })] });
  const reason = () => node.status("p")?.state?.waiting?.reason;
  for (let attempt = 0; attempt < 4; attempt++) {
    node.until(() => reason() === "ErrImagePull", 100);
    expectSeconds(
      node.until(() => reason() === "ImagePullBackOff", 30),
      10,
      15,
    );
  }
  expect(node.pod("p").status.phase).toBe("Pending");
});
