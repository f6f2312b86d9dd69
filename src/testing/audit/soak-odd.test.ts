/** Half of the soak set, so that two cores share it. */
import { expect, it } from "vitest";
import { SOAK } from "../harness/soak";
import { failuresOf } from "./failures";
import { soakSet } from "./scenarios/sets";

for (const script of soakSet().filter((_, index) => index % 2 === 1))
  it(`shows a true picture in ${script.id}`, SOAK, () => {
    expect(failuresOf(script)).toBe("");
  });
