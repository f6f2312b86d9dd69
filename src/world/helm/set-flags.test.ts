/** The results are those of the real Helm. */
import { expect, it } from "vitest";
import { setValues, type SetFlag } from "./set-flags";

it.each<[SetFlag, string, unknown]>([
  ["set", "a=False,b=TRUE,c=Null", { a: false, b: true, c: null }],
  ["set", "a=+3,b=-007,c=1234567890123456", { a: 3n, b: -7n, c: 1_234_567_890_123_456n }],
  ["set", "a=007,b=1.5,c=9223372036854775808", { a: "007", b: "1.5", c: "9223372036854775808" }],
  ["set", "a={},b={x,1}c=d=e,f=", { a: [""], b: ["x", 1n], c: "d=e", f: "" }],
  ["set", "a[1].b=1,a[0][1]=2", { a: [[null, 2n], { b: 1n }] }],
  ["set", "=1,a[0].b=", { a: [] }],
  ["set", "__proto__.a=1", { ["__proto__"]: { a: 1n } }],
  ["set-string", "a=1,b={true,null}", { a: "1", b: ["true", "null"] }],
  ["set-json", 'a= ,b=[1, 2] ,c[1]={"x":null}', { a: null, b: [1, 2], c: [null, { x: null }] }],
  ["set-literal", String.raw`a,b.c={d},e\,`, { "a,b": { c: String.raw`{d},e\,` } }],
  ["set-file", "a=x,b={z}", { a: "text of x", b: ["text of z"] }],
])("reads --%s %s", (flag, text, values) => {
  expect(setValues({}, text, flag, (file) => `text of ${file}`)).toEqual(values);
});

it.each([
  ["a..b=1", 'key map "a" has no value'],
  ["a=1,,b=2", 'key "" has no value (cannot end with ,)'],
  ["a={x", "list must terminate with '}'"],
  ["a[-1]=z", "negative -1 index not allowed"],
  ["a[x]=1", 'error parsing index: strconv.Atoi: parsing "x": invalid syntax'],
  ["a[0]bc=1", "unexpected data at end of array index: ['b' 'c']"],
  ["a[65537]=x", "index of 65537 is greater than maximum supported index of 65536"],
  ["a=1,a.b=2", "unable to parse key: interface conversion: interface {} is int64, not map[string]"],
  [`${"a.".repeat(31)}a=1`, "value name nested level is greater than maximum supported nested level of 30"],
])("rejects --set %s", (text, message) => {
  expect(() => setValues({}, text, "set")).toThrow(`failed parsing --set data: ${message}`);
});

it("limits the lists that Helm does not limit", () => {
  expect(() => setValues({}, `a${"[0]".repeat(5000)}=1`, "set")).toThrow("up to 100 indices");
  expect(() => setValues({}, `a${"[65536]".repeat(20)}=1`, "set")).toThrow("up to 1000000 list items");
});
