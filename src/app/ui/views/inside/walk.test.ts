import { expect, it } from "vitest";
import { markedCaption } from "../../../i18n/marked-caption";
import type { Station } from "./drawing";
import { captionOf, initialWalk, reduceWalk } from "./walk";

const stations = (...states: Station["state"][]): Station[] =>
  states.map((state, at) => ({
    id: `${at}`,
    title: "",
    term: "",
    state,
    caption: state === "skipped" ? undefined : markedCaption(`station ${at}`),
  }));

it.each(["next", "timeout"] as const)("visits each captioned station on %s, then finishes", (event) => {
  const second = reduceWalk(initialWalk(stations("done", "skipped", "failed"), 1, null, true), event);
  expect([second.status, second.steps[second.index]?.id]).toEqual(["narrating", "2"]);
  const end = reduceWalk(second, event);
  expect(end.status).toBe("finished");
  expect(reduceWalk(end, event)).toBe(end);
  expect(reduceWalk(end, "previous")).toEqual(second);
});

it("stays at a waiting station until the round proceeds", () => {
  const position = { round: 1, station: 0 };
  const walk = initialWalk(stations("waiting"), 1, position, true);
  expect(walk.status).toBe("waiting");
  for (const event of ["next", "timeout", "previous"] as const) expect(reduceWalk(walk, event)).toBe(walk);
  expect(initialWalk(stations("done", "waiting"), 1, position, true).status).toBe("narrating");
});

it("resumes a position only in its own round", () => {
  const [all, position] = [stations("done", "done"), { round: 1, station: 1 }];
  expect(initialWalk(all, 1, position, false).index).toBe(1);
  expect(initialWalk(all, 2, position, true).index).toBe(0);
  expect(initialWalk(all, 2, position, false).status).toBe("finished");
});

it("prefers the station's caption, then a problem, the result and the idle text", () => {
  const [unhealthy, result, idle] = [markedCaption("a"), markedCaption("b"), markedCaption("c")];
  const walk = initialWalk(stations("done"), 1, null, true);
  const end = reduceWalk(walk, "next");
  expect(captionOf(walk, { unhealthy }, idle).sentence).toBe("station 0");
  expect(captionOf(end, { result, unhealthy }, idle)).toBe(unhealthy);
  expect(captionOf(end, { result }, idle)).toBe(result);
  expect(captionOf(end, {}, idle)).toBe(idle);
});
