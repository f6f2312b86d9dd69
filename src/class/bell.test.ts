import { expect, it } from "vitest";
import { onConsole, ringStage, turnAway } from "./bell";

it("notifies stages that are already open, and those opened later", async () => {
  const heard: string[] = [];
  const stage = (name: string): Promise<unknown> => new Promise<void>(onConsole).then(() => heard.push(name));
  const early = [stage("one"), stage("other")];
  const end = ringStage();
  await Promise.all(early);
  await stage("late");
  end();
  expect(heard).toEqual(["one", "other", "late"]);
});

it("notifies current and later consoles that another stage leads", async () => {
  const turnedAway: string[] = [];
  const waits = (name: string): Promise<() => void> =>
    new Promise((heard) => {
      const end = ringStage(() => heard(end));
    }).then((end) => {
      turnedAway.push(name);
      return end as () => void;
    });
  const early = waits("early");
  const stop = turnAway();
  for (const end of [await early, await waits("late")]) end();
  stop();
  expect(turnedAway).toEqual(["early", "late"]);
});
