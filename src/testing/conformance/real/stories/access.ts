/** Stories about ServiceAccounts, tokens and RBAC. */
import { at, isRecord, listIn } from "../../../../shared/data/record";
import { object, onNode, pod } from "./manifests";
import type { Step, Stories } from "./story-runner";
import { apply, note, unrecorded, ready, snapshot } from "./steps";

const AS_ROBOT = "--as system:serviceaccount:accounts:robot";
const ROBOT_TOKEN_METADATA = { annotations: { "kubernetes.io/service-account.name": "robot" } };

const makeToken = note("claims", async (play) => {
  play.kept = (
    await play.kubectl("create token robot --bound-object-kind Pod --bound-object-name user")
  ).stdout.trim();
  const claims: unknown = JSON.parse(Buffer.from(play.kept.split(".")[1] ?? "", "base64url").toString());
  return (
    isRecord(claims) && { ...claims, exp: Number(claims["exp"]) - Number(claims["iat"]), iat: 0, nbf: 0 }
  );
});

const reviewToken = note("review", async ({ target, kept: token }) => {
  const path = "/apis/authentication.k8s.io/v1/tokenreviews";
  return at(await target.request({ method: "POST", path, body: { spec: { token } } }), "body.status");
});

function builtIn(plural: string): Step {
  return async (play) => {
    const list = await play.get(
      `/apis/rbac.authorization.k8s.io/v1/${plural}?labelSelector=kubernetes.io/bootstrapping`,
    );
    play.snapshot(
      "built in",
      listIn(at(list, "items")).map((item) => ({ plural, object: item })),
    );
  };
}

export const ACCESS: Stories = {
  accounts: [
    "create sa robot",
    apply(pod("lost", { serviceAccountName: "absent" })),
    apply(
      pod("user", { serviceAccountName: "robot", ...onNode("worker-2") }),
      object("v1", "Secret", "long", { type: "kubernetes.io/service-account-token" }, ROBOT_TOKEN_METADATA),
    ),
    ready(1),
    makeToken,
    reviewToken,
    "create token robot --duration 1m",
    `get pods ${AS_ROBOT}`,
    "create role r --verb get,list,create --resource pods,roles",
    "create rolebinding r --role r --serviceaccount accounts:robot",
    1,
    `get pods ${AS_ROBOT}`,
    `auth can-i --list ${AS_ROBOT}`,
    `create role more --verb delete --resource secrets ${AS_ROBOT}`,
    [
      "get secrets",
      "get pods -A",
      "label node worker-2 a=b --dry-run=server",
      "label node worker-1 node-restriction.kubernetes.io/a=b --dry-run=server",
      "get secret long",
      "taint node worker-1 a=b:NoSchedule --dry-run=server",
      "delete node worker-2 --dry-run=server",
    ].map((line) => `${line} --as system:node:worker-1 --as-group system:nodes`),
    snapshot("first"),
    "delete pod user",
    11,
    reviewToken,
    "delete sa robot default",
    3,
    "get sa,secrets",
  ],
  rights: [
    "create rolebinding view --clusterrole view --user viewer",
    "create rolebinding edit --clusterrole edit --user editor",
    1,
    ["viewer", "editor", "system:kube-scheduler", "system:kube-proxy"].map((user) =>
      ["get secrets", "create pods --subresource exec", "delete pods", "list nodes", "create roles"].map(
        (action) => `auth can-i ${action} --as ${user}`,
      ),
    ),
    ["kube-scheduler", "kube-controller-manager"].map(
      (lease) => `auth can-i update leases/${lease} -n kube-system --as system:kube-scheduler`,
    ),
    "auth can-i --list --as system:kube-proxy",
    "get pods --as system:anonymous",
    "get ipaddress 10.96.0.1",
  ],
  roles: [
    "auth can-i patch nodes --as system:kube-scheduler",
    "get clusterrole system:node-bootstrapper system:kubelet-api-admin -o name",
    unrecorded("create token default"),
    3,
    ["clusterroles", "clusterrolebindings", "roles", "rolebindings"].map(builtIn),
  ],
};
