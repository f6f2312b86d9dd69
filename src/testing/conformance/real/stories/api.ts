/** Stories about the API server's own behaviour. */
import { at, listIn, recordsIn, textIn } from "../../../../shared/data/record";
import { deployment, job, object, pod, service } from "./manifests";
import { nameOf, type Step, type Stories } from "./story-runner";
import { apply, mark, note, patch, piped, request, timed } from "./steps";

const GENERATION = "get deploy web -o 'jsonpath={.metadata.generation}'";
const NAMESPACE_PATH = "/api/v1/namespaces/answers";

const jsonPatch = (what: string, op: string, path: string, value?: unknown): Step =>
  patch(what, [{ op, path, value }], "json");
const applyAs = (manager: string, minReadySeconds: number): Step =>
  piped(
    `apply --server-side --field-manager ${manager}`,
    deployment("web", { replicas: 0, minReadySeconds }),
  );

const watchForBookmarks = note("the watch has told", async (play) => {
  const types: string[] = [];
  const maps = "/api/v1/namespaces/bookmarks/configmaps";
  const version = String(at(await play.get(maps), "metadata.resourceVersion"));
  const path = `${maps}?watch=1&resourceVersion=${version}&allowWatchBookmarks=true&timeoutSeconds=10`;
  play.target.watch(
    path,
    (event) => types.push(textIn(event, "type")),
    () => types.push("end"),
  );
  await play.run([
    mark,
    1,
    "create cm elsewhere -n default",
    timed("it ends", () => types.includes("end"), 1),
  ]);
  return [...new Set(types)].join();
});

export const API: Stories = {
  "json-patch": [
    "create deployment web --image nginx --replicas 0",
    "create cm a --from-literal a=b",
    2,
    jsonPatch("deploy web", "replace", "/spec/template/spec/containers/0/args", ["a"]),
    2,
    jsonPatch("deploy web", "replace", "/spec/paused", true),
    jsonPatch("cm a", "replace", "/data/new", "c"),
    jsonPatch("cm a", "test", "/data/absent", null),
    jsonPatch("cm a", "remove", "/data/absent"),
    jsonPatch("cm a", "replace", "/absent/a", "c"),
  ],
  generation: [
    "create deployment web --image nginx --replicas 0",
    2,
    "annotate deploy web a=b",
    GENERATION,
    "label deploy web a=b",
    GENERATION,
  ],
  refusals: [
    apply(job("true", { suspend: true })),
    3,
    patch("job work", { spec: { template: { spec: { containers: null } } } }),
    piped("create --dry-run=server", pod("ip", { hostAliases: [{ ip: "-192.0.2.1", hostnames: ["a"] }] })),
  ],
  "server-side": [
    apply(deployment("web", { replicas: 0 })),
    2,
    applyAs("kubectl", 1),
    GENERATION,
    applyAs("other", 2),
    applyAs("other --force-conflicts", 2),
    applyAs("kubectl", 1),
    GENERATION,
  ],
  health: [
    "readyz/shutdown",
    "readyz/etcd-readiness",
    "readyz/etcd",
    "livez/etcd",
    "livez/ping",
    "healthz",
    "livez/absent",
  ].map((path) => request({ method: "GET", path: `/${path}` })),
  bookmarks: [watchForBookmarks],
  answers: [
    apply(service("web"), object("v1", "ConfigMap", "a"), object("v1", "ServiceAccount", "a")),
    2,
    note("an item of a list", async (play) =>
      Object.keys(recordsIn(at(await play.get(`${NAMESPACE_PATH}/services`), "items"))[0] ?? {})
        .sort()
        .join(),
    ),
    ["services/web", "configmaps/a", "serviceaccounts/a"].map((what) =>
      request({ method: "DELETE", path: `${NAMESPACE_PATH}/${what}` }, "kind"),
    ),
    request({ method: "GET", path: NAMESPACE_PATH, headers: { accept: "application/xml" } }, "reason"),
  ],
  bookkeeping: [
    String.raw`get node worker-1 -o 'jsonpath={.metadata.annotations.node\.alpha\.kubernetes\.io/ttl}'`,
    note("the lease of an API server", async (play) => {
      const leases = await play.get(
        "/apis/coordination.k8s.io/v1/leases?labelSelector=apiserver.kubernetes.io/identity",
      );
      const [lease] = listIn(at(leases, "items"));
      return {
        name: nameOf(lease).replace(/\w{26}$/, "HASH"),
        namespace: at(lease, "metadata.namespace"),
        seconds: at(lease, "spec.leaseDurationSeconds"),
      };
    }),
  ],
};
