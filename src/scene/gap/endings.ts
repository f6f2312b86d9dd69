import { SECOND } from "../../sim/kernel/time";
import type { CaptionView } from "../types";
import type { Closing, GapLog } from "./types";

/** The last sentence of a story about a workload: it is as desired, and how long that took. */
export class Endings {
  readonly #closings: readonly Closing[];
  #heard = 0;

  constructor({ closings }: GapLog) {
    this.#closings = closings;
  }

  get hasNews(): boolean {
    return (this.#closings.at(-1)?.number ?? 0) > this.#heard;
  }

  /** A Deployment's controller says itself when it is done. That is heard a moment after etcd has it. */
  timed(caption: CaptionView): CaptionView {
    if (caption.key !== "deployments-done") return caption;
    const closing = this.#closings.findLast(
      ({ workload, at }) => workload === caption.about[0] && at <= caption.at,
    );
    if (!closing || closing.at < caption.at - SECOND) return caption;
    return { ...caption, values: { ...caption.values, gaps: [closing.gap] } };
  }

  /** The other endings that came before a fact. A Job is not done when its pods run. */
  before(next: number): CaptionView[] {
    const captions: CaptionView[] = [];
    const first = this.#closings[0]?.number ?? 1;
    for (;;) {
      const closing = this.#closings[Math.max(0, this.#heard + 1 - first)];
      if (!closing || closing.fact >= next) return captions;
      const { number, workload, at, fact, want, isFewer, gap } = closing;
      const [kind, namespace, name = ""] = workload.split("/");
      this.#heard = number;
      if (kind === "Job" || namespace === "kube-system" || (kind === "Deployment" && !isFewer)) continue;
      const id = fact + 0.75 + (number % 1000) / 4096;
      const values = { names: [name], wants: [want], gaps: [gap] };
      captions.push({ id, at, cause: 0, key: "workloads-settled", values, weight: 2, about: [workload] });
    }
  }
}
