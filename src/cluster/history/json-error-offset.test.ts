import { fc } from "../../testing/harness/property";
import { expect, it } from "vitest";
import { jsonErrorOffset } from "./json-error-offset";

const isJson = (text: string): boolean => {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
};

it("agrees with JSON.parse on randomly mutated JSON", async () => {
  const mutation = fc.tuple(
    fc.nat(),
    fc.nat(2),
    fc.constantFrom(...'{}[]",:\\01-.e\n truenl\u0001x'.split("")),
  );
  await fc.assert(
    fc.property(fc.json(), fc.boolean(), mutation, (json, set, [offset, removed, put]) => {
      const whole: string = set ? JSON.stringify(JSON.parse(json), null, 1) : json;
      expect(jsonErrorOffset(whole)).toBe(whole.length);
      const at = offset % (whole.length + 1);
      const text = whole.slice(0, at) + put + whole.slice(at + removed);
      const fault = jsonErrorOffset(text);
      if (isJson(text)) expect(fault).toBe(text.length);
      else expect(fault).toBeGreaterThanOrEqual(0);
      if (fault < text.length) expect(isJson(text)).toBe(false);
    }),
    { seed: 1, numRuns: 2000 },
  );
});

it.each([
  ['{"a":1,}', 7],
  ['{"a" 1}', 5],
  ["[1 2]", 3],
  ["[1,]", 3],
  ["[01]", 1],
  ["[1.]", 1],
  ["[+1]", 1],
  ["{a:1}", 1],
  ['["\\x"]', 2],
  ['["a\nb"]', 3],
  ["[1}", 2],
  ["[]]", 2],
  ["[tru]", 1],
  ["[1", 2],
])("finds the offset of the error in %j", (text, offset) => {
  expect(isJson(text)).toBe(false);
  expect(jsonErrorOffset(text)).toBe(offset);
});
