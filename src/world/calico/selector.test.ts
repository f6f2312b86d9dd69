import { expect, it } from "vitest";
import { calicoSelector } from "./selector";

it.each([
  ["", true],
  ["all()", true],
  ["global()", false],
  ["app == 'web'", true],
  ['app != "web"', false],
  ["tier != 'front'", true],
  ["has(app) && !has(tier)", true],
  ["app == 'db' && has(tier) || has(app)", true],
  ["app == 'db' && (has(tier) || has(app))", false],
  ["example.com/zone in {'a', 'b'}", true],
  ["example.com/zone not in {'a'}", false],
  ["tier not in {}", true],
  ["app starts with 'w' && app ends with 'b' && app contains 'e'", true],
  ["has(constructor)", false],
  ["app = 'web'", undefined],
  ["app == web", undefined],
  ["has(app", undefined],
  ["has(app) has(tier)", undefined],
  ["app in {'a',", undefined],
  ["(".repeat(5000), undefined],
])("evaluates selector %#", (text, expected) => {
  expect(calicoSelector(text)?.({ app: "web", "example.com/zone": "a" })).toBe(expected);
});
