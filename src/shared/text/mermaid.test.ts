import { expect, it } from "vitest";
import { mermaidText } from "./mermaid";

it("escapes a direction statement, which flowcharts obey even within quotes", () => {
  expect(mermaidText("a direction\nTB")).toBe("a direction#32;TB");
});

it("escapes formula, icon and line break sequences", () => {
  expect(mermaidText("fa:fa-car a\\nb")).toBe("fa#58;#8203;fa-car a#92;#8203;nb");
  expect(mermaidText("echo $$ $a")).toBe("echo #36;#8203;#36; #36;a");
});
