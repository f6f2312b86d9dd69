/** Repeats the fixed set's check on more combinations, layouts and seeds. No change selects these. */
import { expect, it } from "vitest";
import { soakUnless } from "../harness/soak";
import { failuresOf } from "./failures";
import { soakSet } from "./scenarios/sets";

for (const [index, script] of soakSet().entries())
  it(`shows a true picture in ${script.id}`, soakUnless(index === 0), () => {
    expect(failuresOf(script)).toBe("");
  });
