import { expect, it } from "vitest";
import { encodeBase64 } from "../../../../shared/encoding/base64";
import { secrets } from "../../../api/kinds/secret";
import { testNode } from "../../../../testing/harness/kubelet-world";

const image = "registry.example.com/private/shop:1";
const containers = [{ name: "main", image }];

/** Creates a pod whose pull secret holds these credentials. */
function podWith(auths: Readonly<Record<string, object>>) {
  const n = testNode();
  n.boot();
  n.api.create(secrets, {
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: "login", namespace: "default" },
    type: "kubernetes.io/dockerconfigjson",
    data: { ".dockerconfigjson": encodeBase64(JSON.stringify({ auths })) },
  });
  n.create("shop", { containers, imagePullSecrets: [{ name: "login" }] });
  return n;
}

it.each([
  { "registry.example.com": { username: "ada", password: "secret" } },
  { "https://registry.example.com/v2/": { auth: encodeBase64("ada:secret") } },
])("pulls a private image with the credentials %j", (auths) => {
  const n = podWith(auths);
  n.until(() => n.condition("shop", "Ready")?.status === "True", 20);
  expect(n.reasons("shop")).toContain("Pulled");
});

it("fails the pull and reports why if no credentials match", () => {
  const other = podWith({ "docker.io": { username: "ada", password: "secret" } });
  const n = testNode();
  n.boot();
  n.create("shop", { containers, imagePullSecrets: [{ name: "absent" }] });
  for (const node of [other, n]) {
    node.until(() => node.status("shop")?.state?.waiting?.reason === "ErrImagePull", 20);
    expect(node.status("shop")?.state?.waiting?.message).toMatch(
      /pull access denied, repository does not exist or may require authorization: /,
    );
  }
  n.run(2);
  expect(n.messages("shop")).toContain(
    "Unable to retrieve some image pull secrets (absent); attempting to pull the image may not succeed.",
  );
});
