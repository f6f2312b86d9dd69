/** Pod access with real kubectl: port-forward, cp, proxy and attach. */
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { HAVE_CLIENTS, type ClientResult, type RunOptions } from "./programs";
import { openClientHarness, type ClientHarness } from "./client-harness";

describe.skipIf(!HAVE_CLIENTS)("pod access", () => {
  let world: ClientHarness;
  const kubectl = (line: string, options?: RunOptions): Promise<ClientResult> =>
    world.home.kubectl(line.split(" "), options);

  beforeAll(async () => {
    world = await openClientHarness({ workload: "none" });
    await kubectl("run hello --image=nginx:1.28 --port=80");
    await kubectl("expose pod hello --port=8000 --target-port=80");
    await kubectl("wait --for=condition=Ready pod/hello");
    world.time.advance(3);
  });
  afterAll(() => world.close());

  /** Runs a command that listens on a local port, and stops it once `visit` finishes. */
  async function served<T>(
    line: string,
    port: RegExp,
    visit: (url: string) => Promise<T>,
    env: Record<string, string> = {},
  ): Promise<{ readonly got: T; readonly outcome: ClientResult }> {
    let got: Promise<T> | undefined;
    const outcome = await kubectl(line, {
      env,
      onOutput(stdout, stop) {
        const found = port.exec(stdout)?.[1];
        if (found !== undefined && got === undefined) got = visit(`http://127.0.0.1:${found}`).finally(stop);
      },
    });
    if (got === undefined) throw new Error(`${line}: ${outcome.stdout}${outcome.stderr}`);
    return { got: await got, outcome };
  }
  const FORWARDED = /^Forwarding from 127\.0\.0\.1:(\d+) -> 80\n/;
  const page = async (url: string): Promise<string> => (await fetch(url)).text();

  it.each([
    ["in a WebSocket", {}],
    ["over SPDY", { KUBECTL_PORT_FORWARD_WEBSOCKETS: "false" }],
  ])("forwards ports %s", async (_how, env) => {
    const { got, outcome } = await served(
      "port-forward service/hello :8000",
      FORWARDED,
      async (url) => [await page(url), await page(`${url}/none`), await page(url)],
      env,
    );
    expect(got[0]).toContain("<h1>Welcome to nginx!</h1>");
    expect(got[1]).toContain("404 Not Found");
    expect(got[2]).toBe(got[0]);
    expect(outcome).toMatchObject({ code: 0, stderr: "" });
  });

  it("reports why a port cannot be forwarded", async () => {
    const refused = await served("port-forward hello :81", /:(\d+) -> 81/, (url) =>
      page(url).catch(() => "nothing"),
    );
    expect(refused.got).toBe("nothing");
    expect(refused.outcome.stderr).toContain("failed to connect to localhost:81 inside namespace");
    expect(refused.outcome.stderr).toContain("error: lost connection to pod");
    const missing = await kubectl("port-forward none :80");
    expect(missing.stderr).toBe('Error from server (NotFound): pods "none" not found\n');
  });

  it("copies text and binary files in both directions", async () => {
    const at = (name: string): string => path.join(world.home.folder, name);
    const bytes = Buffer.from(Array.from({ length: 100_000 }, (_, i) => (i * 7919) % 256));
    writeFileSync(at("noise"), bytes);
    expect(await kubectl("cp noise hello:/tmp/noise")).toEqual({ code: 0, stdout: "", stderr: "" });
    const back = await kubectl("cp hello:/tmp/noise back");
    expect([back.code, back.stdout + back.stderr]).toEqual([
      0,
      "tar: Removing leading `/' from member names\n",
    ]);
    expect(readFileSync(at("back")).equals(bytes)).toBe(true);
    const missing = await kubectl("cp hello:/none x");
    expect(missing.stdout).toContain("tar: /none: Cannot stat: No such file or directory");
  });

  it("proxies the API, and pods through it", async () => {
    const { got } = await served("proxy --port=0", /127\.0\.0\.1:(\d+)\n/, async (url) => [
      await page(`${url}/api/v1/namespaces/default/services/hello:8000/proxy/`),
      await page(`${url}/api/v1/namespaces/default/pods/hello`),
    ]);
    expect(got[0]).toContain("<h1>Welcome to nginx!</h1>");
    expect(JSON.parse(got[1] ?? "")).toMatchObject({ kind: "Pod", metadata: { name: "hello" } });
  });

  it("attaches to a running container", async () => {
    const echo = await kubectl("run echo --image=busybox:1.28 --restart=Never -i --rm -q -- cat", {
      stdin: "one\ntwo\n",
    });
    expect(echo.stdout).toContain("one\ntwo\n");
  });
});
