import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { LaneRow } from "./lane-row";

it("marks an exit that the newest exit's label covers", () => {
  const marks = [70, 95].map((at) => ({ at, text: "Startup probe failed (137)", tone: "bad" }) as const);
  const lane = { id: "app/exits", kind: "exits", name: "exit", bars: [], marks } as const;
  const row = createElement(LaneRow, { lane, scale: { from: 0, to: 100, now: 100, width: 30 } });
  expect(renderToStaticMarkup(row).match(/data-at="\d+"/g)).toEqual(['data-at="95"', 'data-at="70"']);
});
