import { expect, it } from "vitest";
import { fileName } from "./download";

it.each([
  ["प्रिया शर्मा", "प्रिया-शर्मा.json"],
  ["Zoe\u0308 / Müller", "Zoe\u0308-Müller.json"],
  ["❤️", "kubarium.json"],
])("names the file of %s %s", (name, expected) => expect(fileName(name, "json")).toBe(expected));
