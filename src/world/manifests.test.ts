/** External manifests that learners fetch with the page's kubectl. */
import texts from "virtual:sites";
import { expect, it } from "vitest";
import { KubectlStation } from "../testing/harness/kubectl";
import { ClusterHarness } from "../testing/harness/cluster-harness";

const world = new ClusterHarness({ seed: 1, masters: 1, workers: 1, workload: "none", traffic: 0 });
const station = new KubectlStation(world);
const MANIFEST = /\.(?:ya?ml|json)$/;
/**
 * Files that do not pass a standalone dry run cleanly:
 * - templates, chart indexes, and files for nodes, kind, cfssl and `kubectl debug`
 * - manifests that are already installed, create their own namespace, or have a versioned URL
 * - objects that use `generateName`, need their own ServiceAccount, or trigger warnings
 * - objects that need IPv6, a device driver, or pod-level resources, which are not simulated
 */
const INCOMPLETE = new RegExp(
  String.raw`job-tmpl|replicas-only|envoyproxy|metrics-server|index|cert-manager|kyverno|^raw\.github|` +
    "kind-multinode|flannel|fluxcd/flux2|shpod|" +
    "linkerd|istio.io/|tekton|projected-svc|audit-policy|seccomp/(?:profiles|kind)|custom-profile|pod-level|" +
    "BatchJob/.*job|Containment/(?:drop|restr)|examples/dra/|dual-stack|low-latency|signing-config|tls-auth",
);

for (const name of ["mem-example", "cpu-example", "qos-example", "ingress-nginx", "projectcontour"])
  station.run(`create namespace ${name} --save-config`);
station.run("create priorityclass high --value=1000");
station.run("apply -f https://k8s.io/examples/admin/namespace-dev.json");
station.run("apply -f https://k8s.io/examples/customresourcedefinition/shirt-resource-definition.yaml");
station.run("wait --for=condition=Established crd shirts.stable.example.com");

it.each(Object.keys(texts).filter((name) => MANIFEST.test(name) && !INCOMPLETE.test(name)))(
  "the API server accepts %s",
  (name) => {
    const run = station.run(`apply --dry-run=server -f https://${name}`);
    expect(run.err).toBe("");
    expect(run.code).toBe(0);
  },
);

it("serves a metrics-server manifest that matches the installed one", () => {
  const address =
    "https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml";
  expect(station.run(`diff -f ${address}`)).toMatchObject({ out: "", err: "", code: 0 });
});

it("accepts multiple URLs and follows redirects", () => {
  const guestbook = "https://k8s.io/examples/application/guestbook";
  const run = station.run(
    `apply -f ${guestbook}/frontend-deployment.yaml -f ${guestbook}/frontend-service.yaml`,
  );
  expect(run.out).toBe("deployment.apps/frontend created\nservice/frontend created\n");
  expect(station.run(`diff -f ${guestbook}/frontend-service.yaml`)).toMatchObject({ out: "", code: 0 });
  expect(station.run(`delete -f ${guestbook}/frontend-service.yaml`).out).toBe(
    'service "frontend" deleted from default namespace\n',
  );
});

it("explains which URLs are available when one is not found", () => {
  const missing = station.run("apply -f https://k8s.io/examples/no.yaml");
  expect(missing).toMatchObject({ code: 1, out: "" });
  expect(missing.err).toContain(
    'error: unable to read URL "https://k8s.io/examples/no.yaml", server reported 404 Not Found, status code=404\n',
  );
  const unknown = station.run("apply -f https://nosuch.example/no.yaml");
  expect(unknown.err).toContain(
    "Unable to connect to the server: dial tcp: lookup nosuch.example: no such host\n",
  );
  for (const { err } of [missing, unknown]) expect(err).toContain("`vi NAME`");
});
