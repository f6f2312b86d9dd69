import { expect, it } from "vitest";
import { mermaidText } from "./mermaid";

it("hides a direction, which a flowchart obeys even within quotes", () => {
  expect(mermaidText("a direction\nTB")).toBe("a direction#32;TB");
});

it("begins no formula, icon or line", () => {
  expect(mermaidText("fa:fa-car a\\nb")).toBe("fa#58;#8203;fa-car a#92;#8203;nb");
  expect(mermaidText("echo $$ $a")).toBe("echo #36;#8203;#36; #36;a");
});
