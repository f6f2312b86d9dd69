/** istioctl: installs the mesh and reports its status. */
import type { Task } from "../kit/kernel";
import { readObjects, readyIn } from "../kit/manifests";
import { at, goFlags, isRecord, own, recordsIn, textIn, type GoFlags } from "../kit/shared";
import { reportToolError, programs, type Child, type ShellIo, type Tool } from "../kit/shell";
import { analyze } from "./analyze";
import { injectSidecar } from "./sidecar";

/** The real CLI's flags for these commands. Most are ignored. */
const FLAGS = `address= all-namespaces,A analyzer= as-group= as-uid= as= authority= browser cert-dir= charts= color
  context= ctrlz-port= dry-run failure-threshold= filename,f= force ignore-unknown injectConfigFile=
  injectConfigMapName= insecure istioNamespace,i= kubeclient-timeout= kubeconfig,c= list-analyzers,L log-as-json
  log-caller= log-output-level= log-stacktrace-level= log-target= manifests,d= meshConfigFile= meshConfigMapName=
  namespace,n= operatorFileName= output,o= output-threshold= plaintext port,p= purge readiness-timeout= recursive,R
  remote remote-contexts= revision,r= selector,l= set,s= skip-confirmation,y suppress,S= timeout= ui-port= use-kube,k
  valuesFile= verbose,v verify vklog= webhookConfig= xds-address= xds-label= xds-port=`;

const ISTIO = "1.28.1";
const ABSENT = 'Istio is not present in the cluster: no running Istio pods in namespace "istio-system"';

/** The supported installation settings. */
const HEEDED =
  /^(?:profile|meshConfig\.accessLogFile|components\.(?:in|e)gressGateways(?:\[0\]\.(?:enabled|name))?)$/;
const STDOUT = "/dev/stdout";

const PROFILES: Readonly<Record<string, readonly string[]>> = {
  minimal: [],
  default: ["ingress"],
  demo: ["egress", "ingress"],
};

/** `istioctl install --set profile=demo -y`, or `-f` with an IstioOperator. */
function* installed(io: ShellIo, flags: GoFlags): Task<number> {
  const file = flags.value("filename");
  const objects = file === undefined ? [] : yield* readObjects(io, file);
  if (objects === undefined) return 1;
  const spec = objects[0]?.["spec"];
  const pairs = flags.all("set").map((pair) => pair.split(/=(.*)/s));
  const set = new Map(pairs.map(([name = "", value]) => [name, value]));
  const profile = set.get("profile") ?? (textIn(spec, "profile") || "default");
  const usual = own(PROFILES, profile);
  if (usual === undefined)
    return reportToolError(io, `Error: here are the profiles ${Object.keys(PROFILES).join(", ")}`);
  const inside = (name: string): readonly string[] =>
    recordsIn([at(spec, name)]).flatMap((part) => Object.keys(part).map((one) => `${name}.${one}`));
  for (const name of [...set.keys(), ...["meshConfig", "values", "components"].flatMap(inside)])
    if (!HEEDED.test(name)) io.err(`Warning: nothing acts on ${name} in Kubarium\n`);
  const gateways = ["egress", "ingress"].filter((one) => {
    const enabled =
      set.get(`components.${one}Gateways[0].enabled`) ??
      recordsIn(at(spec, `components.${one}Gateways`))[0]?.["enabled"];
    return enabled === undefined ? usual.includes(one) : enabled === true || enabled === "true";
  });
  const log =
    set.get("meshConfig.accessLogFile") ??
    at(spec, "meshConfig.accessLogFile") ??
    (profile === "demo" && STDOUT);
  const apply = (name: string): string => `kubectl apply -f https://istio.io/${name}.yaml`;
  const settings = `accessLogFile: ${log === STDOUT ? STDOUT : '""'}`;
  const mesh = `kubectl create configmap istio -n istio-system --from-literal=mesh='${settings}'`;
  const steps = [
    ["Istio core installed ⛵️", apply("install")],
    ["Istiod installed 🧠", `${mesh} --dry-run=client -o yaml | kubectl apply -f -`],
    ...gateways.map((one) => [
      `${one === "egress" ? "Egress" : "Ingress"} gateways installed ${one === "egress" ? "🛫" : "🛬"}`,
      apply(`${one}gateway`),
    ]),
  ];
  for (const [said = "", line = ""] of steps) {
    const code = yield* io.runLine(`${line} > /dev/null && ${readyIn("istio-system")} > /dev/null`);
    if (code !== 0) return code;
    io.out(`✔ ${said}\n`);
  }
  io.out("✔ Installation complete\n");
  return 0;
}

/** Prints a manifest with the sidecar injected into each pod spec. */
function* withProxies(io: ShellIo, flags: GoFlags): Task<number> {
  const file = flags.value("filename");
  if (file === undefined) return reportToolError(io, "Error: filename not specified (see --filename or -f)");
  const image = `docker.io/istio/proxyv2:${ISTIO}`;
  const changed = (object: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> => {
    const { spec, items } = object;
    if (Array.isArray(items)) return { ...object, items: recordsIn(items).map(changed) };
    if (!isRecord(spec)) return object;
    if ("containers" in spec) return { ...object, ...injectSidecar(object, image) };
    const name = "template" in spec ? "template" : "jobTemplate";
    const inner = spec[name];
    return isRecord(inner) ? { ...object, spec: { ...spec, [name]: changed(inner) } } : object;
  };
  const objects = yield* readObjects(io, file);
  for (const one of objects ?? []) io.out(`${programs.get().yaml.write(changed(one))}---\n`);
  return objects === undefined ? 1 : 0;
}

const DASHBOARDS: Readonly<Record<string, readonly [port: number, path: string]>> = {
  kiali: [20_001, "/kiali"],
  prometheus: [9090, ""],
};

function* dashboard(io: ShellIo, flags: GoFlags): Task<number> {
  const [, name = ""] = flags.rest;
  const [port, path] = own(DASHBOARDS, name) ?? [];
  if (port === undefined) return reportToolError(io, "Here: istioctl dashboard kiali, prometheus");
  if ((yield* io.runLine(`kubectl get pods -n istio-system -l app=${name} -o name | grep -q .`)) !== 0)
    return reportToolError(io, `Error: no pods found with selector app=${name}`);
  const url = `http://localhost:${port}${path}`;
  io.out(`${url}\n`);
  const open = flags.value("browser") === "false" ? "" : `read -r _ && xdg-open ${url} 2> /dev/null; `;
  const line = `kubectl port-forward -n istio-system deployment/${name} ${port} | { ${open}cat > /dev/null; }`;
  // These child processes are terminated with the command.
  const running: Child[] = [];
  if (io.child !== undefined)
    io.child.onSignal = (signal) => {
      for (const child of running) child.signal(signal);
      return false;
    };
  return yield* io.run(["sh", "-c", line], { started: (child) => running.push(child) });
}

function* uninstall(io: ShellIo): Task<number> {
  for (const what of [
    "-f https://istio.io/egressgateway.yaml -f https://istio.io/ingressgateway.yaml",
    "mutatingwebhookconfiguration/istio-sidecar-injector validatingwebhookconfiguration/istio-validator-istio-system",
    "clusterrole,clusterrolebinding istiod-clusterrole-istio-system",
    "-n istio-system deployment/istiod service/istiod serviceaccount/istiod configmap/istio",
  ])
    yield* io.runLine(`kubectl delete --ignore-not-found ${what} > /dev/null`);
  io.out("✔ Uninstall complete\n");
  return 0;
}

export function* istioctl(io: ShellIo): Task<number> {
  const flags = goFlags(io.args, io.args.includes("version") ? `short,s ${FLAGS}` : FLAGS);
  const [verb = ""] = flags.rest;
  const beyond = io.args.find((arg) => /^(?:--dry-run|--revision|-r)(?:=(?!false|default)|$)/.test(arg));
  if (beyond !== undefined) return reportToolError(io, `${beyond} is not simulated: nothing was done`);
  if (/^d(?:ash(?:board)?)?$/.test(verb)) return yield* dashboard(io, flags);
  const isThere = (yield* io.output("kubectl get deployment istiod -n istio-system 2>/dev/null")) !== "";
  if (verb === "install") return yield* installed(io, flags);
  if (verb === "version") {
    io.out(
      isThere
        ? `client version: ${ISTIO}\ncontrol plane version: ${ISTIO}\n`
        : `${ABSENT}\nclient version: ${ISTIO}\n`,
    );
    return 0;
  }
  if (verb === "kube-inject")
    return isThere ? yield* withProxies(io, flags) : reportToolError(io, `Error: ${ABSENT}`);
  if (verb === "analyze") return yield* analyze(io, flags);
  if (verb === "uninstall") return yield* uninstall(io);
  return reportToolError(io, "Here: istioctl install, analyze, kube-inject, dashboard, uninstall, version");
}

export const TOOLS: Readonly<Record<string, Tool>> = { istioctl: { run: istioctl } };
