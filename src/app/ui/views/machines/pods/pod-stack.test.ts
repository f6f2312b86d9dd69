import { expect, it } from "vitest";
import type { PodView } from "../../../../../scene/model/pods";
import { groupPods } from "./pod-stack";

const pod = (
  look: PodView["look"],
  actual: PodView["actual"],
  workload = "Deployment/default/web",
): PodView => ({ look, actual, workload, recorded: true }) as PodView;

it("distinguishes starting pods from failed pods", () => {
  const pods = [
    pod("crash", "exited"),
    pod("not-ready", "running"),
    pod("ready", "ready"),
    pod("ready", "none"),
    pod("ready", "ready"),
    pod("ready", "ready", "Deployment/default/api"),
  ];
  const [web, api] = groupPods(pods, true);
  expect(web).toMatchObject({
    total: 5,
    parts: [
      ["ready", 2],
      ["not-ready", 1],
      ["believed", 1],
      ["crash", 1],
    ],
  });
  expect(api?.parts).toEqual([["ready", 1]]);
  expect(groupPods(pods, false)[0]?.parts[0]).toEqual(["ready", 3]);
});
