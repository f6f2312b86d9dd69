import { createServer } from "node:http";
import process from "node:process";
import { describe, expect, it, vi } from "vitest";
import { kubarium, parsePageOptions } from "./kubarium";
import { listen } from "./server/listen";

const parse = (line: string, open = true) => parsePageOptions(line === "" ? [] : line.split(" "), open);

describe("the page's options", () => {
  it.each([
    ["", true, { port: 4173, open: true }],
    ["", false, { port: 4173, open: false }],
    ["--no-open --port 0", true, { port: 0, open: false }],
    ["--open --port=8080", false, { port: 8080, open: true }],
    ["--help --port 1", true, "help"],
    ["-h", true, "help"],
    ["--version", true, "version"],
  ])("parses %j with open defaulting to %j", (line, open, value) => {
    expect(parse(line, open)).toEqual({ ok: true, value });
  });

  it.each([
    ["--port 65536", "port must be an integer"],
    ["--port -1", "--port"],
    ["--port http", "port must be an integer"],
    ["--port", "--port"],
    ["--prot 80", "--prot"],
    ["serve", 'unknown command "serve"'],
  ])("rejects %s", (line, message) => {
    expect(parse(line)).toEqual({ ok: false, error: expect.stringContaining(message) });
  });
});

it.each([[], ["class", "--host", "127.0.0.1"]])(
  "reports a port in use before building: %j",
  async (...first) => {
    const other = createServer();
    const port = await listen(other, 0, "127.0.0.1");
    const logged = vi.spyOn(console, "error").mockReturnValue();
    const ended = vi.spyOn(process, "exit").mockReturnValue(undefined as never);
    const prepare = vi.fn(() => Promise.reject(new Error("it builds")));
    kubarium([...first, "--port", String(port)], {
      command: "",
      version: "",
      folder: "",
      open: false,
      prepare,
    });
    await expect.poll(() => ended.mock.calls).toEqual([[1]]);
    expect(logged).toHaveBeenCalledWith(`Port ${port} is already in use. Choose another one with --port.`);
    expect(prepare).not.toHaveBeenCalled();
    vi.restoreAllMocks();
    other.close();
  },
);
