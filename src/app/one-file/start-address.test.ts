import { expect, it } from "vitest";
import { DamagedFileError } from "./archive";
import { readCarried, startAddress } from "./start-address";

const FILE = "file:///a%20%23b/k.html";

it.each([
  ["", "", "", true],
  ["?embed=1", "", "", true],
  ["?embed=1", "?assign=44,45", "?assign=44,45", true],
  ["?lang=de", "?lecture&lang=en#s=1", "?lecture&lang=de#s=1", true],
  ["", "#lesson=x", "#lesson=x", true],
  ["?lab=storage&embed=1", "?assign=44", "?lab=storage", false],
  ["#s=1", "?assign=44", "#s=1", false],
  ["?lang=en", "?article=storage", "?lang=en", false],
])("opened with '%s' and carrying '%s', the file shows '%s'", (opened, carried, shown, isAtStart) => {
  const start = startAddress(FILE + opened, carried);
  expect([start.address.href, start.isAtStart]).toEqual([FILE + shown, isAtStart]);
});

const encoded = (text: string) => Buffer.from(text).toString("base64");

it("reads carried text as it was written", () => {
  const content = { address: "?files", files: { "ü.md": "</script><!-- $& 🙂" } };
  expect(readCarried(encoded(JSON.stringify(content)))).toEqual(content);
  expect(readCarried("\n")).toBeUndefined();
});

it.each(["{", "null", '{"address":"//host","files":{}}', '{"address":"","files":{"a":1}}'])(
  "rejects the carried content %s",
  (text) => expect(() => readCarried(encoded(text))).toThrow(DamagedFileError),
);
