import { expect, it } from "vitest";
import { FAULT_SIGNS } from "../../core/components/fault-signs";
import { faults } from "../../../i18n/en/faults";
import { legend } from "../../../i18n/en/legend";
import { text } from "../../../i18n/text";
import { legendGroups } from "./legend-entries";

it("lists each symbol, message, component and figure once", () => {
  const shown = legendGroups(legend).flatMap(({ entries }) => entries.map(([means]) => means));
  const all = [
    ...[legend.signs, legend.meanings, legend.lineStates, legend.shapes, text.stage.parts].flatMap((words) =>
      Object.values<string>(words),
    ),
    ...FAULT_SIGNS.map(([fault]) => faults[fault].sign),
    ...Object.values(legend.figures).map(({ means }) => means),
  ];
  expect(shown.toSorted()).toEqual(all.toSorted());
});
