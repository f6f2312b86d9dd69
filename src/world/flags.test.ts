import { expect, it } from "vitest";
import { products } from "../engine/lazy/parts/tools";
import { Operator } from "../testing/harness/operator";
import { ClusterHarness } from "../testing/harness/cluster-harness";

const operator = new Operator(new ClusterHarness({ masters: 1, workers: 1 }));

/** Command lines that the real programs accept. */
const LINES = [
  "argo logs -f -p --no-color -n=argo",
  "argocd --grpc-web app list -o wide -p default",
  "bom generate -i nginx -n http://example.com",
  "cfssl version -loglevel 2",
  "cfssljson -bare ca < /dev/null",
  "cilium version --client",
  "docker ps -as --no-trunc",
  "docker-compose up -d --build",
  "flux get all -A",
  "grpcurl -plaintext -d {}",
  "helm list -A",
  "istioctl version --remote=false --log_output_level all:none -s",
  "kind get clusters -q -v 3",
  "kompose convert --stdout",
  "krew list -v 2",
  "krew-linux_amd64 update",
  "kube-bench version --noremediations -D /etc",
  "kubectl-argo rollouts list rollouts -A",
  "kubectl-argo-rollouts version --short",
  "kubectl-krew upgrade --no-update-index",
  "kubeseal --version -o yaml",
  "kubesec scan -f json pod.yaml",
  "kustomize edit add label -f a:b",
  "linkerd version --client",
  "minikube -p two start --vm-driver=docker -n 2 --cpus 4",
  "podman images --noheading",
  "stern -A --tail 1",
  "tkn pipelinerun logs -L -f",
  "trivy image --skip-db-update nginx --scanners vuln",
  "vault version -format json -tls-skip-verify",
  "yq -nP",
];
const ON_NODES = [
  "crictl -D ps -aq -name etcd",
  "ctr -n=k8s.io images ls -q",
  "etcdctl version -wjson",
  "kubeadm config images list --kubernetes-version stable",
];
/** Tools that are not written in Go or have no flag parser (kubectx). opa reports unknown flags as not modeled. */
const OTHERS = /^(?:amqp-|falco|sysdig|mongo|redis-|mysql|psql|kubectx|kubens|opa)/;

it("rejects an unknown flag in every tool that has no sample command line", () => {
  const tools = products.flatMap(({ TOOLS = {} }) => Object.keys(TOOLS)).filter((name) => !OTHERS.test(name));
  const others = tools.filter((name) => !LINES.some((line) => line.split(" ")[0] === name));
  expect(others.filter((name) => operator.type(`${name} --outptu=x`).code === 0)).toEqual([]);
});

it.each([...LINES, ...ON_NODES.map((line) => `ssh master-1 ${line}`)])(
  "accepts `%s` and rejects a mistyped flag",
  (line) => {
    expect(operator.type(line).screen).not.toMatch(
      /unknown (?:shorthand )?flag|not defined|needs an argument|panic/,
    );
    const { screen, code } = operator.type(`${line} --outptu=x`);
    expect(screen).toMatch(/unknown flag: --outptu|flag provided but not defined: -outptu/);
    expect(code).not.toBe(0);
  },
);

it.each(["kustomize create -A", "docker run -R nginx", "flux install -E", "kubeseal -F"])(
  "rejects a nonexistent shorthand flag: %s",
  (line) => expect(operator.type(line).screen).toContain("unknown shorthand flag"),
);

it.each([...LINES, "cilium install"])("does not run `%s` with --help", (line) =>
  expect(operator.type(`${line} --help`).screen).toMatch(
    /Here|Usage|unknown flag: --help|not defined: -help/,
  ),
);

it("does not delete a kind cluster when -h is passed", () => {
  operator.type("kind create cluster --name kept");
  expect(operator.type("kind delete cluster --name kept -h | grep Here").code).toBe(0);
  expect(operator.type("kind get clusters").screen).toContain("kept");
});

it("lists the newest containers of all states with `crictl ps -n`", () => {
  const ps = (flags: string): string => operator.type(`ssh worker-1 crictl ps -q ${flags}`).screen;
  operator.type("kubectl run once --image=busybox --restart=Never -- true; sleep 30");
  expect(ps("-n 1")).toBe(ps("--state exited --name once"));
  expect(ps("-n 0")).toBe(ps(""));
  expect(ps("-n etcd")).toContain('invalid value "etcd"');
});

it.each(["argo submit a.yaml", "tkn task start a"])("does not execute `%s --dry-run`", (line) => {
  expect(operator.type(`${line} --dry-run`).screen).toContain("a dry run is not modelled");
});
