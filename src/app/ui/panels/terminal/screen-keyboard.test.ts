import { expect, test } from "vitest";
import { keysOfEdit } from "./screen-keyboard";

test.each([
  ["kubectl", "kubectl ", " "],
  ["get po", "get p", "\u007F"],
  ["get pdo", "get pods ", "\u007F\u007Fods "],
  ["a🚀", "a", "\u007F"],
  ["ls", "ls\n", "\r"],
  ["ls", "ls", ""],
])("types the edit from %j to %j", (before, after, keys) => expect(keysOfEdit(before, after)).toBe(keys));
