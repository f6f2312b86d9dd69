/** The commands that tunnel through kubectl: port-forward, cp and proxy. */
import { beforeAll, describe, expect, it } from "vitest";
import { PageTerminal, type TypedLine } from "../../../testing/harness/page-terminal";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";

let world: ClusterHarness;
let terminal: PageTerminal;
beforeAll(() => {
  world = new ClusterHarness({ masters: 1, workers: 2, workload: "none" });
  terminal = new PageTerminal(world.cluster, "a");
  run("kubectl run hello --image=nginx:1.28 --port=80");
  run("kubectl expose pod hello --port=8000 --target-port=80");
  run("kubectl wait --for=condition=Ready pod/hello; sleep 2");
});

function run(line: string): TypedLine {
  const typed = terminal.type(line);
  expect(typed.finish(120), `${line}\n${typed.screen}`).toBe(true);
  return typed;
}

/** Starts a long-running command and waits until it prints `text`. */
function begin(line: string, text: string): TypedLine {
  const typed = new PageTerminal(world.cluster, line).type(line);
  expect(
    typed.until(() => typed.screen.includes(text), 60),
    typed.screen,
  ).toBe(true);
  return typed;
}

function stop(typed: TypedLine): void {
  typed.input({ kind: "interrupt" });
  typed.until(() => typed.code !== undefined, 10);
}

it("forwards the Ctrl+C key to a pod's shell, but exits on a saved session's plain interrupt", () => {
  const shell = begin("kubectl exec -it hello -- sh", "# ");
  shell.input({ kind: "interrupt", key: true });
  expect(shell.until(() => shell.code !== undefined, 5)).toBe(false);
  stop(shell);
  expect(shell.code).toBe(130);
});

describe("port-forward", () => {
  it("forwards a local port to the pod until Ctrl+C", () => {
    const forward = begin("kubectl port-forward pod/hello 8080:80", "Forwarding");
    expect(forward.out).toBe("Forwarding from 127.0.0.1:8080 -> 80\n");
    expect(run("curl -s localhost:8080").out).toContain("Welcome to nginx!");
    expect(forward.out).toBe("Forwarding from 127.0.0.1:8080 -> 80\nHandling connection for 8080\n");
    expect(run("kubectl logs hello --tail=1").out).toMatch(/^127\.0\.0\.1 - - .*"GET \/ HTTP\/1\.1" 200/);
    stop(forward);
    expect(run("curl -s localhost:8080; echo $?").out).toBe("7\n");
  });

  it("forwards multiple Service ports from a background job", () => {
    run("kubectl port-forward svc/hello 8000 9000:8000 > log & sleep 2");
    expect(run("curl -s localhost:8000 localhost:9000 | grep -c '<h1>Welcome'").out).toBe("2\n");
    expect(run("cat log").out).toBe(
      "Forwarding from 127.0.0.1:8000 -> 80\nForwarding from 127.0.0.1:9000 -> 80\n" +
        "Handling connection for 8000\nHandling connection for 9000\n",
    );
    const taken = run("kubectl port-forward pod/hello 8000:80; echo $?");
    expect(taken.err).toBe(
      "Unable to listen on port 8000: Listeners failed to create with the following errors: " +
        "[unable to create listener: Error listen tcp4 127.0.0.1:8000: bind: address already in use " +
        "unable to create listener: Error listen tcp6 [::1]:8000: bind: cannot assign requested address]\n" +
        "error: unable to listen on any of the requested ports: [{8000 80}]\n",
    );
    run("kill %1");
  });

  it.each([
    ["pod/hello", "TYPE/NAME and list of ports are required for port-forward"],
    ["pod/hello 80:http", "error: Pod 'hello' does not have a named port 'http'"],
    ["svc/hello 80", "error: Service hello does not have a service port 80"],
    ["pod/none 80", 'Error from server (NotFound): pods "none" not found'],
    ["hello 0", "error: remote port must be > 0"],
    ["hello 80 --address=here", "error: here is not a valid IP"],
  ])("rejects %s", (args, why) => {
    const refused = run(`kubectl port-forward ${args}`);
    expect(refused.err).toContain(why);
    expect(refused.code).toBe(1);
  });

  it("exits when the pod refuses a connection", () => {
    const forward = begin("kubectl port-forward hello 8080:81", "Forwarding");
    run("curl -s localhost:8080");
    forward.until(() => forward.code !== undefined, 10);
    expect(forward.code).toBe(1);
    expect(forward.err).toMatch(/connection refused.*"\nerror: lost connection to pod\n$/);
    expect(forward.err).toMatch(
      /^E\d{4} .* portforward\.go:\d+\] "Unhandled Error" err="an error occurred forwarding 8080 -> 81: error/,
    );
  });

  it("loses the connection when the pod is deleted", () => {
    run("kubectl run short --image=nginx:1.28; kubectl wait --for=condition=Ready pod/short");
    const forward = begin("kubectl port-forward short :80", "Forwarding");
    const port = /:(\d+) ->/.exec(forward.out)?.[1];
    run("kubectl delete pod short");
    run(`curl -s localhost:${port}`);
    forward.until(() => forward.code !== undefined, 10);
    expect(forward.err).toContain("error: lost connection to pod\n");
  });

  it("accepts remote connections only with --address", () => {
    const local = begin("kubectl port-forward hello 8080:80", "Forwarding");
    const address = run("hostname -i").out.trim();
    const there = `ssh worker-1 curl -s ${address}:8080`;
    expect(run(there).out).toBe("");
    stop(local);
    const open = begin("kubectl port-forward --address 0.0.0.0 hello 8080:80", "Forwarding");
    expect(open.out).toBe("Forwarding from 0.0.0.0:8080 -> 80\n");
    expect(run(there).out).toContain("Welcome to nginx!");
    stop(open);
  });
});

describe("proxy", () => {
  const POD = "/api/v1/namespaces/default/pods";
  const SERVICES = "/api/v1/namespaces/default/services";

  it("serves the API and proxy subresources on a local port", () => {
    const proxy = begin("kubectl proxy", "Starting");
    expect(proxy.out).toBe("Starting to serve on 127.0.0.1:8001\n");
    expect(run("curl -s localhost:8001/api/v1/namespaces/default/pods/hello").out).toContain('"kind": "Pod"');
    expect(run(`curl -s localhost:8001${SERVICES}/hello/proxy/`).out).toContain("Welcome to nginx!");
    expect(run(`curl -s localhost:8001${POD}/hello/exec; echo`).out).toBe("Forbidden\n\n");
    expect(run("kubectl proxy; echo $?").screen).toBe(
      "error: listen tcp 127.0.0.1:8001: bind: address already in use\n1\n",
    );
    expect(run("dig -p 8001 @127.0.0.1 hello").out).toContain("no servers could be reached");
    stop(proxy);
  });

  it.each([
    [`${POD}/hello/proxy`, "Welcome to nginx!"],
    [`${POD}/hello:80/proxy/`, "Welcome to nginx!"],
    [`${SERVICES}/hello:8000/proxy/`, "Welcome to nginx!"],
    [`${SERVICES}/http:hello:/proxy/`, "Welcome to nginx!"],
  ])("proxies a request to %s", (path, expected) => {
    expect(run(`kubectl get --raw ${path}`).out).toContain(expected);
  });

  it("reports why the backend is unreachable", () => {
    run("kubectl create service clusterip empty --tcp=80; sleep 1");
    const why = (path: string): string => run(`kubectl get --raw ${path}`).err;
    expect(why(`${SERVICES}/empty:80/proxy/`)).toBe(
      'Error from server (ServiceUnavailable): no endpoints available for service "empty"\n',
    );
    expect(why(`${SERVICES}/hello:81/proxy/`)).toBe(
      'Error from server (ServiceUnavailable): no service port 81 found for service "hello"\n',
    );
    expect(why(`${POD}/hello:81/proxy/`)).toMatch(
      /\): error trying to reach service: dial tcp [\d.]+:81: connect: connection refused\n$/,
    );
    expect(why(`${POD}/none/proxy/`)).toBe('Error from server (NotFound): pods "none" not found\n');
  });

  it("reports an error if the target port does not serve HTTP", () => {
    const pod = run("kubectl get pods -n kube-system -l k8s-app=kube-dns -o name | head -1").out.trim();
    const path = `/api/v1/namespaces/kube-system/${pod.replace("pod/", "pods/")}:53/proxy/`;
    expect(run(`kubectl get --raw ${path}`).err).toContain("error trying to reach service: EOF");
  });

  it("stops following a redirect loop", () => {
    const conf = "server { listen 80; location / { return 302 /again; } }";
    run(`kubectl create configmap circles --from-literal='default.conf=${conf}'`);
    const volumes = [{ name: "conf", configMap: { name: "circles" } }];
    const volumeMounts = [{ name: "conf", mountPath: "/etc/nginx/conf.d" }];
    const containers = [{ name: "circles", image: "nginx:1.28", volumeMounts }];
    const overrides = JSON.stringify({ spec: { containers, volumes } });
    run(`kubectl run circles --image=nginx:1.28 --overrides='${overrides}'`);
    run("kubectl wait --for=condition=Ready pod/circles; sleep 2");
    expect(run(`kubectl get --raw ${POD}/circles/proxy/`).err).toContain("stopped after 10 redirects");
  });

  it("proxies requests to the kubelet", () => {
    const get = (path: string): string => run(`kubectl get --raw /api/v1/nodes/worker-1/proxy/${path}`).out;
    expect(get("healthz")).toBe("ok");
    expect(JSON.parse(get("pods"))).toMatchObject({ kind: "PodList", apiVersion: "v1" });
    expect(get("metrics/resource")).toMatch(/\nnode_memory_working_set_bytes \d+\n$/);
  });

  it("requires RBAC permission for the proxy subresource", () => {
    run("kubectl create role reader --verb=get --resource=pods,services");
    run("kubectl create rolebinding readers --role=reader --user=jane");
    const denied = run(`kubectl get --raw ${POD}/hello/proxy/ --as=jane`);
    expect(denied.err).toContain('pods "hello" is forbidden: User "jane" cannot get resource "pods/proxy"');
    expect(run("kubectl port-forward hello 8080:80 --as=jane").err).toContain('resource "pods/portforward"');
  });
});

describe("cp", () => {
  it("copies files and directories to and from a pod", () => {
    run("mkdir -p site/img; echo '<h1>Grüße</h1>' > site/index.html; echo dot > site/img/a.svg");
    const there = run("kubectl cp site/index.html hello:/usr/share/nginx/html/index.html");
    expect([there.code, there.screen]).toEqual([0, ""]);
    expect(run("kubectl get --raw /api/v1/namespaces/default/pods/hello/proxy/").out).toBe(
      "<h1>Grüße</h1>\n",
    );
    // Copy into an existing directory.
    run("kubectl cp site default/hello:/tmp -c hello --retries=3");
    expect(run("kubectl exec hello -- find /tmp/site -type f | sort").out).toBe(
      "/tmp/site/img/a.svg\n/tmp/site/index.html\n",
    );
    const back = run("kubectl cp hello:/tmp/site copy");
    expect(back.screen).toBe("tar: Removing leading `/' from member names\n");
    expect(run("cat copy/index.html copy/img/a.svg").out).toBe("<h1>Grüße</h1>\ndot\n");
  });

  it.each([
    ["none hello:/tmp/x", "error: none doesn't exist in local filesystem\n"],
    ["site copy", "error: one of src or dest must be a remote file specification\n"],
    ["hello:/a hello:/b", "error: one of src or dest must be a local file specification\n"],
    [":/a b", "error: filespec must match the canonical format: [[namespace/]pod:]file/path\n"],
    ["site", "error: source and destination are required\n"],
    ["site nobody:/tmp", 'Error from server (NotFound): pods "nobody" not found\n'],
    [
      "hello:/none x",
      "tar: Removing leading `/' from member names\ntar: /none: Cannot stat: No such file or directory\n" +
        "tar: Exiting with failure status due to previous errors\ncommand terminated with exit code 2\n",
    ],
    [
      "site hello:/no/such/place",
      "tar: /no/such: Cannot open: No such file or directory\ncommand terminated with exit code 2\n",
    ],
  ])("rejects %s", (args, why) => {
    const refused = run(`kubectl cp ${args}`);
    expect([refused.code === 0, refused.screen]).toEqual([false, why]);
  });
});

describe("attach", () => {
  it("warns that the session is logged, and prints how to reattach", () => {
    const shell = begin("kubectl run shell -it --image=busybox:1.36 --restart=Never -- sh", "prompt");
    expect(shell.err).toBe(
      "All commands and output from this session will be recorded in container logs, including credentials and " +
        "sensitive information passed through the command prompt.\n" +
        "If you don't see a command prompt, try pressing enter.\n",
    );
    shell.input({ kind: "text", text: "exit" });
    shell.until(() => shell.code !== undefined, 60);
    expect(shell.out).toContain(
      "Session ended, resume using 'kubectl attach shell -c shell -n default -i -t' command\n",
    );
    const plain = begin("kubectl attach -it hello", "prompt");
    expect(plain.err).toContain("error: Unable to use a TTY - container hello did not allocate one\n");
    stop(plain);
  });
});
