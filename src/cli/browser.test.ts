import { expect, it } from "vitest";
import { openCommand } from "./browser";

it.each([
  ["linux", ["xdg-open", "http://127.0.0.1/#key=a&twin=b"]],
  ["darwin", ["open", "http://127.0.0.1/#key=a&twin=b"]],
  ["win32", ["cmd", "/c", "start", "", "http://127.0.0.1/#key=a^&twin=b"]],
] as const)("passes the whole address to the browser on %s", (platform, command) => {
  expect(openCommand("http://127.0.0.1/#key=a&twin=b", platform)).toEqual(command);
});
