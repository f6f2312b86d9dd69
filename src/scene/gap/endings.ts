import { SECOND } from "../../machine/kernel/time";
import type { CaptionView } from "../model/captions";
import type { ClosedGap, GapLog } from "./types";

/** Produces the closing caption of a workload's story: that it converged, and how long that took. */
export class ConvergenceCaptions {
  readonly #closings: readonly ClosedGap[];
  #lastEmitted = 0;

  constructor({ closings }: GapLog) {
    this.#closings = closings;
  }

  get hasPending(): boolean {
    return (this.#closings.at(-1)?.number ?? 0) > this.#lastEmitted;
  }

  /** Adds the duration to a Deployment's own completion caption, which arrives shortly after the etcd write. */
  withDuration(caption: CaptionView): CaptionView {
    if (caption.key !== "deployments-done") return caption;
    const closing = this.#closings.findLast(
      ({ workload, at }) => workload === caption.about[0] && at <= caption.at,
    );
    if (!closing || closing.at < caption.at - SECOND) return caption;
    return { ...caption, values: { ...caption.values, gaps: [closing.gap] } };
  }

  /** Emits the other closing captions that precede a fact. Skips Jobs, which are not done when their pods run. */
  takeBefore(next: number): CaptionView[] {
    const captions: CaptionView[] = [];
    const first = this.#closings[0]?.number ?? 1;
    for (;;) {
      const closing = this.#closings[Math.max(0, this.#lastEmitted + 1 - first)];
      if (!closing || closing.fact >= next) return captions;
      const { number, workload, at, fact, want, isFewer, gap } = closing;
      const [kind, namespace, name = ""] = workload.split("/");
      this.#lastEmitted = number;
      if (kind === "Job" || namespace === "kube-system" || (kind === "Deployment" && !isFewer)) continue;
      const id = fact + 0.75 + (number % 1000) / 4096;
      const values = { names: [name], wants: [want], gaps: [gap] };
      captions.push({ id, at, cause: 0, key: "workloads-settled", values, weight: 2, about: [workload] });
    }
  }
}
