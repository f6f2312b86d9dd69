import { expect, it } from "vitest";
import { toYaml } from "./to-yaml";

it.each(["yes", "n", "Off", "0644", "0X1F", "-0o7", "1_000", "12:30", "2027-01-02", "~", "<<"])(
  "quotes the string %s as a key and as a value",
  (text) => expect(toYaml({ [text]: text })).toBe(`"${text}": "${text}"\n`),
);

it("prints other values plainly, without aliases or folded lines", () => {
  const shared = [true, 1, "64Mi"];
  const long = "word ".repeat(30).trim();
  expect(toYaml({ a: shared, b: shared, long }, { collectionStyle: "flow" })).toBe(
    `{ a: [ true, 1, 64Mi ], b: [ true, 1, 64Mi ], long: ${long} }\n`,
  );
});
