/** Each sandbox's `pause` process. Appears in process listings, but is not simulated. */
import type { Host } from "../../../machine/kernel/host";
import { Child } from "../../../machine/userland/process/child";
import { CriClient } from "./cri/client";
import { pausePid } from "./cri/pause";
import { shimsOf } from "./shims";

export const PAUSE = { command: "/pause", user: "65535" } as const;

/** Stops a sandbox whose pause process was killed. The kubelet then recreates it. */
function endSandbox(host: Host, sandboxId: string): void {
  const name = `sandbox-${sandboxId}`;
  if (host.processes.has(name)) return;
  host.start(name, function* stop(process) {
    yield* new CriClient(process).call("StopPodSandbox", { sandboxId });
  });
}

export const pausesOn = (host: Host, mayEnd = true): readonly Child[] =>
  Array.from(shimsOf(host).sandboxes.keys(), (id) => {
    const end = (): void => {
      if (mayEnd) endSandbox(host, id);
    };
    return new Child(host.kernel, { ...PAUSE, pid: pausePid(id), end });
  });
