/** Bootstrap tokens: signing and expiry. */
import { createHmac } from "node:crypto";
import { expect, it } from "vitest";
import type { ConfigMap } from "../../api/types";
import { formatTime } from "../../../shared/time/time";
import { SECOND } from "../../../machine/kernel/time";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";

const SECRETS = "/api/v1/namespaces/kube-system/secrets";

it("signs cluster-info with each token until it expires", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
  const info = () =>
    (world.get("/api/v1/namespaces/kube-public/configmaps/cluster-info").body as unknown as ConfigMap).data ??
    {};
  const stringData = {
    "token-id": "abcdef",
    "token-secret": "0123456789abcdef",
    "usage-bootstrap-signing": "true",
    expiration: formatTime(world.now + 30 * SECOND),
  };
  const body = {
    metadata: { name: "bootstrap-token-abcdef" },
    type: "bootstrap.kubernetes.io/token",
    stringData,
  };
  world.request({ method: "POST", path: SECRETS, body });
  world.run(5 * SECOND);
  const [header = "", between, signature] = info()["jws-kubeconfig-abcdef"]?.split(".") ?? [];
  expect(Buffer.from(header, "base64url").toString()).toBe('{"alg":"HS256","kid":"abcdef"}');
  const content = Buffer.from(info()["kubeconfig"] ?? "").toString("base64url");
  const wanted = createHmac("sha256", "0123456789abcdef").update(`${header}.${content}`).digest("base64url");
  expect([between, signature]).toEqual(["", wanted]);
  world.run(40 * SECOND);
  expect(world.get(`${SECRETS}/bootstrap-token-abcdef`).status).toBe(404);
  expect(Object.keys(info())).toEqual(["kubeconfig"]);
});
