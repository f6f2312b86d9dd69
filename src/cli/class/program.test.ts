import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { expect, it } from "vitest";
import { freePorts } from "../../../.ci/free-port.mjs";
import { listen } from "../server/listen";
import { problemOf } from "../main";
import { classProgram } from "./program";

it("reports the class's port when it is in use", async () => {
  const other = createServer();
  const port = await listen(other, (await freePorts(2)) + 1, "127.0.0.1");
  const args = ["--port", String(port - 1), "--host", "127.0.0.1", "--no-open"];
  const caller = { command: "kubarium", version: "", folder: tmpdir(), open: false };
  const error = await classProgram(args, "class", caller).catch((thrown: unknown) => thrown);
  other.close();
  expect(problemOf(error)).toBe(`Port ${port} is already in use. Choose another one with --port.`);
});
