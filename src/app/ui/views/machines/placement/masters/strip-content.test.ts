import { expect, it } from "vitest";
import type { PodView } from "../../../../../worker/protocol/protocol";
import { chooseFit } from "../../../shared/kit/forms";
import { drawnPods, levelFor, NO_NODE, usersPods, withSquareForms } from "./strip-content";

// The strip's content depends on no other field.
const podWith = (look: PodView["look"], namespace = "default"): PodView =>
  ({ look, namespace, phase: "Running", recorded: true }) as PodView;

it("gives more than three pods a name each, however many they are", () => {
  expect([3, 4, 7, 30].map(levelFor)).toEqual(["card", "name", "name", "name"]);
});

it.each([
  [26, "wide"],
  [27, "wide squares"],
])("drops the names only below the preferred font: %i em give '%s'", (height, form) => {
  const forms = withSquareForms([{ name: "wide", w: 42 }]);
  const fit = chooseFit(
    forms,
    { w: 1200, h: 480 },
    16,
    (one, font) => font * (one === forms[0] ? height : 20),
  );
  expect(fit?.form).toBe(form);
});

it("draws the 30 running pods of 35, and leaves out the terminating ones", () => {
  const pods = Array.from({ length: 35 }, (_, at) => podWith(at < 5 ? "terminating" : "ready"));
  expect(drawnPods(pods, true)).toEqual(pods.slice(5));
});

it("lists the user's pods without a node", () => {
  const pending = podWith("pending");
  expect(usersPods({ [NO_NODE]: [pending, podWith("pending", "kube-system")] }, [NO_NODE])).toEqual([
    pending,
  ]);
});
