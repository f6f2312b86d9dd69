import { at, recordsIn, textIn, textsIn } from "../../../shared/data/record";

export const timestamp = (): string => new Date().toISOString().replace(/\.\d+/, "");

/** Seconds that a container takes to start, and to stop after SIGTERM. */
const START = 1;
const STOP = 0.3;

interface Stage {
  readonly phase: "Pending" | "Running" | "Succeeded" | "Failed";
  readonly state: object;
}

/**
 * Fakes the status that a kubelet would report, without running anything. Honours the commands `true`, `exit N` and
 * `sleep N`. The image "does-not-exist" never pulls, and exec readiness probes never pass.
 */
export class FakePod {
  object: unknown;
  /** The last stage reported to the API server. */
  reported = "";
  isBusy = false;
  end: Stage | undefined;
  readonly #ip: string;
  readonly #startedAt = timestamp();
  #began: number | undefined;
  #terminatingSince: number | undefined;
  #restarts = 0;

  constructor(ip: string) {
    this.#ip = ip;
  }

  /** Handles a reboot of the pod's machine. */
  restart(): void {
    if (this.#began !== undefined) this.#restarts++;
    this.#began = undefined;
    this.reported = "";
  }

  stage(now: number): Stage {
    if (this.end !== undefined) return this.end;
    const age = now - (this.#began ??= now) - START;
    const [container] = recordsIn(at(this.object, "spec.containers"));
    const index = textIn(at(this.object, "metadata.annotations"), "batch.kubernetes.io/job-completion-index");
    const line = textsIn(at(container, "command")).join(" ").replace("$JOB_COMPLETION_INDEX", index);
    const sleeps = /\bsleep (\d+)/.exec(line)?.[1];
    const waits = age < 0 || textIn(container, "image").includes("does-not-exist");
    const grace = at(this.object, "metadata.deletionGracePeriodSeconds");
    if (typeof grace === "number") {
      const since = now - (this.#terminatingSince ??= now);
      if (waits || since > grace) return this.#exit(137);
      // As the first process of a container, sleep ignores SIGTERM.
      if (sleeps === undefined && since > STOP) return this.#exit(0);
    }
    if (waits)
      return {
        phase: "Pending",
        state: { waiting: { reason: age < 0 ? "ContainerCreating" : "ImagePullBackOff" } },
      };
    if (line !== "" && at(this.object, "spec.restartPolicy") !== "Always" && age >= Number(sleeps ?? 0))
      return this.#exit(Number(/\bexit (\d+)/.exec(line)?.[1] ?? 0));
    return { phase: "Running", state: { running: { startedAt: this.#startedAt } } };
  }

  status({ phase, state }: Stage): object {
    const containers = recordsIn(at(this.object, "spec.containers"));
    const started = phase === "Running";
    const ready = started && at(containers[0], "readinessProbe.exec") === undefined;
    const before = recordsIn(at(this.object, "status.conditions"));
    const holds = {
      PodReadyToStartContainers: started,
      Initialized: true,
      Ready: ready,
      ContainersReady: ready,
    };
    const restartCount = this.#restarts;
    return {
      phase: restartCount > 0 && phase === "Pending" ? "Running" : phase,
      startTime: this.#startedAt,
      ...(phase === "Pending" ? {} : { podIP: this.#ip, podIPs: [{ ip: this.#ip }] }),
      conditions: Object.entries(holds).map(([type, is]) => {
        const status = is ? "True" : "False";
        const same = before.find((old) => old["type"] === type && old["status"] === status);
        return same ?? { type, status, lastTransitionTime: timestamp() };
      }),
      containerStatuses: containers.map(({ name, image }) => ({
        name,
        image,
        ready,
        started,
        restartCount,
        state,
      })),
    };
  }

  #exit(exitCode: number): Stage {
    const reason = exitCode === 0 ? "Completed" : "Error";
    const terminated = { exitCode, reason, startedAt: this.#startedAt, finishedAt: timestamp() };
    this.end = { phase: exitCode === 0 ? "Succeeded" : "Failed", state: { terminated } };
    return this.end;
  }
}
