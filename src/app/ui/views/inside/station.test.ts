import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { Heading } from "./station";

it.each([
  ["Append", false],
  ["Anhängen", true],
])("shows the term append below the title %s: %s", (title, isShown) => {
  expect(renderToStaticMarkup(createElement(Heading, { title, term: "append" })).includes("<small>")).toBe(
    isShown,
  );
});
