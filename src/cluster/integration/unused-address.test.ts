import { expect, it } from "vitest";
import { sharedCluster } from "../../testing/harness/cluster-harness";
import { SECOND } from "../../machine/kernel/time";
import { fetchUrl, hintFor, parseUrl, type HttpOutcome } from "../../machine/userland/network/http";
import { dialTcp } from "../../machine/userland/network/dial";
import { goFailure, wgetFailure } from "../../machine/userland/network/http-errors";

const cluster = sharedCluster({ masters: 1, workers: 1 });
const NAMES = { hosts: () => "", dns: { servers: [], searches: [], ndots: 1 } };

/** Dials and fetches from the first pod of `web`. `addressOf` receives that pod's IP. */
function connect(addressOf: (own: string) => string) {
  const world = cluster();
  const pod = [...world.cluster.recorded.pods.values()].find((p) => p.metadata.labels?.["app"] === "web")!;
  const process = world.cluster.kernel.network.host("worker-1").processes.get(`${pod.metadata.name}/web`)!;
  const url = parseUrl(`http://${addressOf(process.ip)}:81/`)!;
  let error: string | undefined;
  let outcome: HttpOutcome | undefined;
  function* client() {
    [error] = yield* dialTcp(process, url.host, url.port, SECOND);
    outcome = yield* fetchUrl(process, { url }, { names: NAMES, timeout: SECOND });
  }
  world.cluster.kernel.external(() => process.spawn("client", client()));
  world.until("the request has failed", () => outcome !== undefined);
  if (outcome?.ok !== false) throw new Error("something answered");
  return [error, wgetFailure(outcome, url), goFailure(outcome, url)].join("\n");
}

it("has no route to a pod IP that is not in use, but refuses a pod's closed port", () => {
  expect(connect((own) => own.replace(/\d+$/, "200"))).toMatch(
    /^no-route\n.*No route to host\n.*no route to host$/,
  );
  expect(connect((own) => own)).toMatch(/^refused\n.*Connection refused\n.*connection refused$/);
});

it("suggests --resolve for a reserved name", () => {
  const outcome = { ok: false, failure: "no-dns", address: "", elapsed: 0 } as const;
  expect(hintFor(parseUrl("http://shop.example/api")!, NAMES, outcome)).toContain(
    "curl --resolve shop.example:80:ADDRESS http://shop.example/api",
  );
});
