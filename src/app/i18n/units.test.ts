import { expect, it } from "vitest";
import { withUnbrokenUnits } from "./units";

it.each([
  ["hold for 120 s.", "hold for 120\u00A0s."],
  ["6 min 22 s, at 66 %", "6\u00A0min 22\u00A0s, at 66\u00A0%"],
  ["worker-2 stops, and 3 hängen", "worker-2 stops, and 3 hängen"],
])("joins numbers only to units in '%s'", (text, joined) => expect(withUnbrokenUnits(text)).toBe(joined));
