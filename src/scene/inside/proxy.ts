/** The inside view of kube-proxy: one Service's rules, and the actual state of their endpoints. */
import { compareText } from "../../shared/text/compare";
import { at } from "../../shared/data/record";
import { conditionHolds } from "../../kubernetes/api/objects/meta";
import type { Host } from "../../machine/kernel/host";
import type { Round } from "../../machine/kernel/round";
import { usable, type Endpoint } from "../../kubernetes/node/kube-proxy/endpoints";
import { RequestRound, RulesRound } from "../../kubernetes/node/kube-proxy/rounds";
import { RuleTable } from "../../kubernetes/node/kube-proxy/rule-table";
import type { ServicePortInfo } from "../../kubernetes/node/kube-proxy/service-ports";
import { shortPodName } from "../pod-name";
import type { ProxyPicture, RequestView, RulesView, RuleView, TargetState } from "./proxy-types";
import type { Reader, ReaderContext } from "./reader";

const MAX_RULES = 4;

const isLocal = (port: ServicePortInfo): boolean =>
  port.nodePort > 0 ? port.externalLocal : port.internalLocal;

/** The endpoints of the node port or, without one, of the cluster IP. */
function targetsOf(port: ServicePortInfo | undefined, node: string): readonly Endpoint[] {
  if (!port) return [];
  return isLocal(port) ? usable(port.all.filter(({ nodeName }) => nodeName === node)) : port.cluster;
}

const signature = (port: ServicePortInfo | undefined, node: string): string =>
  [
    port?.port,
    port?.nodePort,
    ...targetsOf(port, node)
      .map((one) => `${one.ip}:${one.port}`)
      .toSorted(compareText),
  ].join();

function stateOf({ ip, port, nodeName }: Endpoint, from: Host): TargetState {
  const { network } = from.kernel;
  const host = network.hosts.get(nodeName) ?? network.hostOf(ip, from);
  if (!host) return nodeName === "" ? "unknown" : "gone";
  if (!host.powered) return "no-power";
  if (!host.ownsAddress(ip)) return "gone";
  const listener = host.listener(ip, port);
  if (!listener || !host.accepts(ip, port)) return "closed";
  if (listener.process.hangs || listener.process.frozen) return "hangs";
  return network.fault(from, host)?.cut || network.fault(host, from)?.cut ? "cut" : "up";
}

function rulesOf(port: ServicePortInfo, host: Host, time: number, isLit: (ip: string) => boolean): RulesView {
  const all = targetsOf(port, host.name).map((endpoint): RuleView => {
    const { ip, pod = "", nodeName: node } = endpoint;
    const state = time < host.kernel.now ? "unknown" : stateOf(endpoint, host);
    return {
      ip,
      pod: shortPodName(pod),
      node,
      state,
      isDead: state !== "up" && state !== "unknown",
      isLit: isLit(ip),
    };
  });
  const first = new Set([
    ...all.filter((one) => one.isLit).slice(0, 2),
    ...all.filter((one) => one.isDead),
    ...all,
  ]);
  const shown = new Set([...first].slice(0, all.length > MAX_RULES ? MAX_RULES - 1 : MAX_RULES));
  return {
    address: port.nodePort > 0 ? `${host.ip}:${port.nodePort}` : `${port.clusterIps[0]}:${port.port}`,
    port: port.port,
    isNodePort: port.nodePort > 0,
    isLocal: isLocal(port),
    isSticky: port.affinity > 0,
    ready: port.all.filter(({ ready }) => ready).length,
    known: port.all.length,
    rules: all.filter((one) => shown.has(one)),
    total: all.length,
    dead: all.filter(({ isDead }) => isDead).length,
  };
}

function requestOf(
  { matchedAt = Infinity, endedAt = Infinity, response: answer, process }: RequestRound,
  time: number,
): RequestView {
  const known = endedAt <= time ? answer : undefined;
  const status = known?.ok ? at(known.value, "status") : 0;
  const silence = known || (!answer && !process.host.powered) ? "silent" : "waiting";
  return {
    kind: "request",
    hasArrived: matchedAt <= time,
    outcome: known?.ok ? "answered" : known && known.error !== "timeout" ? "refused" : silence,
    status: typeof status === "number" ? status : 0,
  };
}

/** A new address that is not ready yet changes no rule. */
function matters(round: Round): boolean {
  if (!(round instanceof RulesRound)) return round instanceof RequestRound;
  const all = (ports: readonly ServicePortInfo[]): string =>
    ports.map((port) => signature(port, round.process.host.name)).join(" ");
  return all(round.before) !== all(round.ports);
}

type PickPort = (ports: readonly ServicePortInfo[]) => ServicePortInfo | undefined;

/** Returns a round's view, its version of the port, and a predicate for the rules to highlight. */
function readRound(
  round: Round | undefined,
  pick: PickPort,
  { host, time }: ReaderContext,
): [ProxyPicture["round"], ServicePortInfo | undefined, (ip: string) => boolean] {
  if (round instanceof RequestRound) {
    const request = requestOf(round, time);
    return [request, round.port, (ip) => request.hasArrived && ip === round.target];
  }
  if (!(round instanceof RulesRound)) return [undefined, undefined, () => false];
  const old = pick(round.before);
  const before = new Set(targetsOf(old, host).map(({ ip }) => ip));
  const kept = targetsOf(pick(round.ports), host).filter(({ ip }) => before.has(ip));
  // The removed pod was still running when the round began, so its current state does not apply.
  const replaced =
    old && kept.length < before.size ? rulesOf(old, round.process.host, -Infinity, () => false) : undefined;
  return [
    { kind: "change", watched: round.change?.def.kind ?? "Service", before: before.size, replaced },
    pick(round.ports),
    (ip) => !before.has(ip),
  ];
}

type PortsByService = ReadonlyMap<string, readonly ServicePortInfo[]>;

const currentPorts = (table: RuleTable): PortsByService =>
  new Map([...table.services].map((key) => [key, table.portsOf(key)]));

/** The kernel keeps no history, so the rules of a past instant are those of each Service's last round. */
const recordedPorts = (rounds: readonly Round[]): PortsByService =>
  new Map(rounds.filter((one) => one instanceof RulesRound).map(({ subject, ports }) => [subject, ports]));

const choicesOf = (written: PortsByService): string[] =>
  [...written.keys()]
    .toSorted(compareText)
    .flatMap((key) =>
      [...new Set(written.get(key)?.map(({ port }) => port))].map((port, index) =>
        index === 0 ? key : `${key}:${port}`,
      ),
    );

const isUserService = (key: string): boolean =>
  key !== "default/kubernetes" && !key.startsWith("kube-system/");

function subjectOf(round: Round | undefined): string | undefined {
  return round instanceof RequestRound ? `${round.subject}:${round.port?.port}` : round?.subject;
}

function picture(visit: ReaderContext): ProxyPicture {
  const {
    cluster: { kernel, recorded },
    time,
  } = visit;
  const isPast = time < kernel.now;
  const host = kernel.network.hosts.get(visit.host);
  const table = host && !isPast ? RuleTable.of(host) : undefined;
  const written = table ? currentPorts(table) : recordedPorts(isPast ? visit.rounds : []);
  const services = choicesOf(written);
  const requested =
    visit.detail || (subjectOf(visit.round) ?? services.find(isUserService) ?? services[0] ?? "");
  const [key = "", number] = requested.split(":");
  const [namespace = "", service = ""] = key.split("/");
  const pick: PickPort = (ports) => ports.find(({ port }) => port === Number(number ?? port));
  const live = pick(written.get(key) ?? []);
  const own = visit.rounds
    .filter((one) => one.subject === key && (one === visit.round || matters(one)))
    .filter((one) => !(one instanceof RequestRound) || !live || one.port?.port === live.port);
  const [round, port, isLit] = readRound(
    own.find((one) => one === visit.round) ?? (visit.round && own.at(-1)),
    pick,
    visit,
  );
  const now = host && live && rulesOf(live, host, time, () => false);
  return {
    kind: "proxy",
    services,
    chosen: services.includes(requested) ? requested : key,
    namespace,
    service,
    round,
    ofRound: host && port && rulesOf(port, host, time, isLit),
    now,
    hasChangedSince: !isPast && signature(port, visit.host) !== signature(live, visit.host),
    isOrphaned: table?.writer?.alive === false,
    believed: now?.rules.find(
      ({ state, node }) =>
        state === "no-power" && conditionHolds(recorded.nodes.get(node)?.status.conditions, "Ready"),
    )?.node,
    rounds: own.map((one) => ({
      id: one.id,
      at: one.at,
      rules: one instanceof RulesRound ? targetsOf(pick(one.ports), visit.host).length : undefined,
    })),
  };
}

export const proxyReader: Reader<ProxyPicture> = { matters, picture };
