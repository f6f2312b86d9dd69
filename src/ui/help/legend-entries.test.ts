import { expect, it } from "vitest";
import { legend } from "../i18n/en/legend";
import { text } from "../i18n/text";
import { legendGroups } from "./legend-entries";

it("shows each sign, message, part and figure once", () => {
  const shown = legendGroups(legend).flatMap(({ entries }) => entries.map(([means]) => means));
  const all = [
    ...[legend.signs, legend.shapes, text.stage.parts].flatMap((words) => Object.values<string>(words)),
    ...Object.values(legend.figures).map(({ means }) => means),
  ];
  expect(shown.toSorted()).toEqual(all.toSorted());
});
