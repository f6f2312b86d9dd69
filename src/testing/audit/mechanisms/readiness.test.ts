/** "Ready" is the Ready condition in every count, also while Kubernetes has not noticed a failure. */
import { expect, it } from "vitest";
import { play } from "../driver";
import type { Picture } from "../picture";
import { countRule } from "../rules/counts";
import { SMALL_CLUSTER, wait } from "../scenarios/moves";
import type { Truth } from "../truth/truth";

it("counts the pods of a dead worker as ready, and rejects a card that counts those that respond", () => {
  const seen: { picture: Picture; truth: Truth }[] = [];
  play(
    {
      id: "readiness",
      config: { ...SMALL_CLUSTER, workload: "web" },
      moves: [{ type: "power-off", host: "worker-2" }, wait(10)],
    },
    { onPicture: (picture, truth) => void seen.push({ picture: structuredClone(picture), truth }) },
  );
  expect(seen.flatMap(({ picture, truth }) => [...countRule(picture, truth)])).toEqual([]);

  const cardOf = ({ applications }: Picture) => applications[0]?.drawing.tiers[0]?.workload;
  const { picture, truth } = seen.find((one) => cardOf(one.picture)?.responding !== undefined)!;
  const card = cardOf(picture)!;
  expect(card.lines).toEqual(["3 of 3 ready", "3/3"]);
  Object.assign(card, { lines: [`${card.responding} of 3 ready`] });
  expect([...countRule(picture, truth)]).toMatchObject([{ key: "application-ready" }]);
});
