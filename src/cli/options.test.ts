import { describe, expect, it } from "vitest";
import { parseOptions } from "./options";

const parse = (line: string) => parseOptions(line === "" ? [] : line.split(" "));

describe("parseOptions", () => {
  it("returns the defaults when there are no flags", () => {
    expect(parse("")).toEqual({
      ok: true,
      value: {
        config: { seed: 1, masters: 3, workers: 3, cloud: true, workload: "web", traffic: 10 },
        speed: 1,
        port: 8001,
      },
    });
  });

  it("accepts both --flag=value and --flag value", () => {
    expect(
      parse(
        "--masters 5 --workers=40 --seed 7 --speed 0.5 --port 0 --on-premises --workload none --traffic 0",
      ),
    ).toEqual({
      ok: true,
      value: {
        config: { seed: 7, masters: 5, workers: 40, cloud: false, workload: "none", traffic: 0 },
        speed: 0.5,
        port: 0,
      },
    });
  });

  it("loads a config file, and lets flags override it", () => {
    const file = "workers: 2\ncloud: false\nmachines: [{ name: big, cpu: 8 }, { name: small }]\n";
    const files = (name: string): string => {
      if (name !== "a.yaml") throw new Error(`no such file: ${name}`);
      return file;
    };
    const read = parseOptions(["--config", "a.yaml", "--seed", "9"], files);
    expect(read).toMatchObject({ value: { config: { seed: 9, workers: 2, cloud: false } } });
    expect(parseOptions(["--config=b.yaml"], files)).toEqual({ ok: false, error: "no such file: b.yaml" });
    const wrong = "workers must be 2, to match the machines, not 3";
    expect(parseOptions(["--config=a.yaml", "--workers=3"], files)).toEqual({ ok: false, error: wrong });
  });

  it.each(["", " \n", "# none\n", "---\n", "cluster:\n", "\uFEFF"])(
    "rejects the empty config file %j",
    (text) => {
      expect(parseOptions(["--config=a.yaml"], () => text)).toEqual({
        ok: false,
        error: expect.stringContaining("a.yaml: the configuration is empty"),
      });
    },
  );

  it("reads a config file with CR line endings", () => {
    expect(parseOptions(["--config=a.yaml"], () => "# two\rworkers: 2\r")).toMatchObject({
      value: { config: { workers: 2 } },
    });
  });

  it("recognizes --help", () => {
    expect(parse("--help --masters 3")).toEqual({ ok: true, value: "help" });
  });

  it.each([
    ["--masters 2", "masters must be 1, 3, 5 or 7"],
    ["--masters three", "masters must be 1, 3, 5 or 7"],
    ["--workers -1", "--workers"],
    ["--workers 5001", "workers must be an integer"],
    ["--workers 1e3", "workers must be an integer"],
    ["--seed 4294967296", "seed must be an integer"],
    ["--seed 0x10", "seed must be an integer"],
    ["--speed 0", "speed must be a number"],
    ["--speed 1001", "speed must be a number"],
    ["--speed fast", "speed must be a number"],
    ["--port 65536", "port must be an integer"],
    ["--port 80.5", "port must be an integer"],
    ["--workload db", "workload must be web, web-graceful or none, not db"],
    ["--nodes 3", "--nodes"],
    ["--on-premises=yes", "--on-premises"],
    ["serve", "serve"],
    ["--masters", "--masters"],
    ["--hash-at soon", "hash-at must be a number"],
  ])("rejects %s", (line, message) => {
    const result = parse(line);
    expect(result.ok).toBe(false);
    if (!result.ok) expect(result.error).toContain(message);
  });
});
