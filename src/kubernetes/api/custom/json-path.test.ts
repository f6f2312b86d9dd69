import { expect, it } from "vitest";
import { findAll, parseJsonPath } from "./json-path";

const OBJECT = {
  spec: {
    "a.b": 1,
    ports: [
      { name: "low", port: 80 },
      { name: "high", port: 443 },
    ],
  },
};

it.each([
  [".spec.ports[?(@.port>100)].name", ["high"]],
  [".spec.ports[?(@.port>=80)].name", ["low", "high"]],
  ['.spec.ports[?(@.name == "low")].port', [80]],
  [".spec.ports[0,1].port", [80, 443]],
  [".spec.a\\.b", [1]],
  [".spec.ports[5].port", []],
  ['.spec["ports"][0].port', [80]],
  [".status.phase", []],
])("evaluates %s", (text, found) => expect(findAll(parseJsonPath(text) ?? [], OBJECT)).toEqual(found));

it("does not parse an unterminated index", () => expect(parseJsonPath(".spec.ports[0")).toBeUndefined());
