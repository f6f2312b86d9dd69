import { expect, it } from "vitest";
import { annotations, Writer } from "./writer";

it("escapes terminal control sequences", () => {
  const w = new Writer();
  w.line(0, "Name:\tgood\rbad");
  annotations(w, "Annotations", { a: "\u001b[2J\u001b[31mred" });
  expect(w.toString()).toBe("Name:         good\\rbad\nAnnotations:  a: ^[[2J^[[31mred\n");
});
