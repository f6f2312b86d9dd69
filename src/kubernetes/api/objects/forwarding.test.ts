import { expect, it } from "vitest";
import { readForwardInput } from "./forwarding";

it.each([
  { t: "connect", id: 0, port: 80 },
  { t: "ask", id: 0, call: 1, request: { path: "/" } },
  { t: "close", id: 0 },
])("parses %j", (message) => {
  expect(readForwardInput(JSON.stringify(message))).toEqual(message);
});

it.each([
  "{",
  "null",
  '{"t":"connect","id":0,"port":0}',
  '{"t":"ask","id":0,"call":1}',
  '{"t":"ask","id":0,"call":1,"request":null}',
  '{"t":"close"}',
])("rejects %s", (text) => {
  expect(readForwardInput(text)).toBeUndefined();
});
