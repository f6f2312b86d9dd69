/** Does it hold? */
import type { Future, Variation, What } from "../../futures/experiment";
import { isRefused } from "../../futures/living/verdict";
import { byHarm } from "../../futures/rank";
import { findingText, groundText } from "../../ui/i18n/futures";

export interface Judged {
  readonly what: string;
  readonly future: Future;
  readonly holds: boolean;
  /** What follows, and why. */
  readonly sentences: readonly string[];
}

export function judgedFuture(
  { what }: Variation,
  future: Future,
  copies: ReadonlyMap<string, number>,
  atLeast: number,
): Judged {
  const { finding } = future;
  const below = [...copies].flatMap(([id, ready]) => {
    const least = Math.min(ready, future.least[id] ?? ready);
    return least < atLeast ? [`${id.split("/").at(-1)} (${least})`] : [];
  });
  // Who tries manifests asks for them alone.
  const grounds = future.grounds.filter(({ key }) => key !== "helpers");
  return {
    what: whatText(what),
    future,
    holds: finding.key !== "no-verdict" && below.length === 0 && future.undone !== true && !lacksRoom(future),
    sentences: [
      findingText(finding),
      ...grounds.map(groundText),
      ...(atLeast > 1 && below.length > 0
        ? [`Fewer than ${atLeast} copies work of ${below.join(", ")}`]
        : []),
    ].map(asSentence),
  };
}

function whatText(what: What): string {
  switch (what.key) {
    case "lose":
      return `without ${what.zone ?? what.hosts.join(", ")}`;
    case "drain":
      return `${what.host} drained`;
    case "fill-disk":
      return `${what.host} with a full disk`;
    case "lose-pod":
      return `${what.workload.split("/").at(-1)} loses a pod`;
    case "restart":
      return `${what.workload.split("/").at(-1)} rolled out anew`;
    case "told":
      return what.text;
    case "set":
      return `${what.workload.split("/").at(-1)} with ${what.knob} ${what.value ?? "as it is"}`;
  }
}

export const asSentence = (text: string): string => (/[.!?”]$/.test(text) ? text : `${text}.`);

const lacksRoom = ({ finding, grounds }: Future): boolean =>
  finding.key === "short-for-good" &&
  grounds.some((ground) => ground.key === "why" && isRefused(ground.values.reason));

/** For `sort`: what does not hold comes first, then the worst. */
export const byVerdict = (a: Judged, b: Judged): number =>
  Number(a.holds) - Number(b.holds) || byHarm(a.future, b.future);
