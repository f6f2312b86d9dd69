import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import type { PodView } from "../../../../worker/protocol/protocol";
import { chooseFit } from "../../shared/kit/forms";
import { densitiesFor, formsAt, podsAt } from "./densities";

it("counts terminating pods before any running one", () => {
  const pods = Array.from(
    { length: 9 },
    // The ranking reads no other field.
    (_, at) =>
      ({
        node: "worker-1",
        look: at < 2 ? "terminating" : "ready",
        phase: "Running",
        recorded: true,
      }) as PodView,
  );
  const drawn = densitiesFor(9, true).map((density) => podsAt(density, pods, 4, false));
  expect(drawn.map(({ length }) => length)).toEqual([9, 7, 7, 7, 6, 5, 4, 4]);
  expect(new Set(drawn.slice(1).flat())).toEqual(new Set(pods.slice(2)));
});

it.each([
  [26, "row all"],
  [27, "row live"],
])("leaves pods out only below the preferred font: %i em give '%s'", (height, form) => {
  const forms = formsAt(densitiesFor(9, true), [{ name: "row", w: 30 }]);
  const fit = chooseFit(
    forms,
    { w: 1200, h: 480 },
    16,
    (one, font) => font * (one === forms[0] ? height : 9),
  );
  expect(fit?.form).toBe(form);
});

it("has a style rule for each density", () => {
  const css = readFileSync(new URL("placement.css", import.meta.url), "utf8");
  for (const { name } of densitiesFor(Infinity, true))
    expect(css).toContain(`[data-form~="${name}"] [data-omitted~="${name}"]`);
});
