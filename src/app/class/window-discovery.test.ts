import { expect, it } from "vitest";
import { onConsole, announceConsole, announceOtherLeader } from "./window-discovery";

it("notifies stages that are already open, and those opened later", async () => {
  const notified: string[] = [];
  const stage = (name: string): Promise<unknown> =>
    new Promise<void>(onConsole).then(() => notified.push(name));
  const early = [stage("one"), stage("other")];
  const end = announceConsole();
  await Promise.all(early);
  await stage("late");
  end();
  expect(notified).toEqual(["one", "other", "late"]);
});

it("notifies current and later consoles that another stage leads", async () => {
  const turnedAway: string[] = [];
  const waits = (name: string): Promise<() => void> =>
    new Promise((notified) => {
      const end = announceConsole(() => notified(end));
    }).then((end) => {
      turnedAway.push(name);
      return end as () => void;
    });
  const early = waits("early");
  const stop = announceOtherLeader();
  for (const end of [await early, await waits("late")]) end();
  stop();
  expect(turnedAway).toEqual(["early", "late"]);
});
