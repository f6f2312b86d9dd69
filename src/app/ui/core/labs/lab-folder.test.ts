import { expect, it } from "vitest";
import { hasOwnWork } from "./lab-folder";

const EMPTY = { name: "app.yaml", text: "" };
const STARTER = { name: "web.yaml", text: "kind: Pod" };

it("counts neither empty files nor unchanged starter files as work", () => {
  expect(hasOwnWork([EMPTY], [])).toBe(false);
  expect(hasOwnWork([EMPTY, STARTER], [STARTER])).toBe(false);
  expect(hasOwnWork([{ ...STARTER, text: "kind: Service" }], [STARTER])).toBe(true);
});
