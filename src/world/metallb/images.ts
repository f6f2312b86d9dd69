/** MetalLB: assigns pool addresses to LoadBalancer Services and announces them from one node. */
import {
  copyWith,
  defineResource,
  isPodReady,
  parseCidr,
  pods,
  services,
  type ApiObject,
  type Service,
  type StoredMeta,
} from "../kit/api";
import { EventRecorder, type RestClient } from "../kit/client";
import { controllerProgram } from "../kit/controller-image";
import { debian, type Entry } from "../kit/entry";
import { SECOND, type Task } from "../kit/kernel";
import { MIB, type Call } from "../kit/runtime";
import { password, withSecrets } from "../kit/secrets";
import { compareText, ipNumber, ipText } from "../kit/shared";
import { UNKNOWN } from "../kit/stand-in";

/** The poll interval of the controller and the speaker. */
const INTERVAL = 2 * SECOND;
/** Maximum number of addresses considered per pool. */
const MAX_ADDRESSES = 1024;

type Pool = ApiObject & {
  metadata: StoredMeta;
  spec?: { readonly addresses?: readonly string[]; readonly autoAssign?: boolean };
};
type Advertisement = ApiObject & {
  metadata: StoredMeta;
  spec?: { readonly ipAddressPools?: readonly string[] };
};

const CUSTOM = { group: "metallb.io", version: "v1beta1", namespaced: true } as const;
const POOLS = defineResource<Pool>({ ...CUSTOM, kind: "IPAddressPool", resource: "ipaddresspools" });
const ADVERTISEMENTS = defineResource<Advertisement>({
  ...CUSTOM,
  kind: "L2Advertisement",
  resource: "l2advertisements",
});

/** Expands a range such as `192.168.1.240-192.168.1.250` or `192.168.10.0/28`. */
function addressesIn(range: string): readonly string[] {
  const block = parseCidr(range);
  const [from = "", to = from] = range.split(/\s*-\s*/);
  const first = ipNumber(block === undefined ? from : range.replace(/\/.*/, ""));
  const bits = Number(range.split("/")[1] ?? 32);
  let count = block === undefined ? ipNumber(to) - first + 1 : 1;
  if (block !== undefined) for (let bit = bits; bit < 32 && count < MAX_ADDRESSES; bit++) count *= 2;
  return Array.from({ length: Math.min(Math.max(count, 0), MAX_ADDRESSES) }, (_, i) => ipText(first + i));
}

const addressesOf = ({ spec }: Pool): readonly string[] => (spec?.addresses ?? []).flatMap(addressesIn);
const assignedIp = ({ status }: Service): string | undefined => status.loadBalancer?.ingress?.[0]?.ip;

const OF_CLOUD =
  "Kubarium: this address is from no pool. In a cloud, the cloud gives it. For MetalLB, choose a cluster on-premises.";

/** Assigns addresses to Services that have none. A cloud provider, if present, assigns them first. */
function* assign(client: RestClient): Task {
  const recorder = new EventRecorder(client, "metallb-controller");
  const waiting = new Set<string>();
  const warned = new Set<string>();
  for (;;) {
    const pools = yield* client.list(POOLS, undefined);
    const found = yield* client.list(services, undefined);
    const all = found.ok ? found.value.items : [];
    const pooled = new Set((pools.ok ? pools.value.items : []).flatMap(addressesOf));
    const taken = new Set(all.map(assignedIp));
    const free = (pools.ok ? pools.value.items : [])
      .filter(({ spec }) => spec?.autoAssign !== false)
      .flatMap(addressesOf)
      .filter((ip) => !taken.has(ip));
    for (const service of all) {
      const { uid, annotations } = service.metadata;
      const has = assignedIp(service);
      if (has !== undefined && pooled.size > 0 && !pooled.has(has) && !warned.has(uid)) {
        warned.add(uid);
        recorder.event(service, "Warning", "NotFromPool", OF_CLOUD);
      }
      if (service.spec.type !== "LoadBalancer" || has !== undefined) continue;
      if (!waiting.has(uid)) {
        waiting.add(uid);
        continue;
      }
      const wanted = annotations?.["metallb.io/loadBalancerIPs"] ?? service.spec.loadBalancerIP;
      const at = wanted === undefined ? 0 : free.indexOf(wanted);
      const [ip] = at < 0 ? [] : free.splice(at, 1);
      if (ip === undefined) {
        const { namespace, name } = service.metadata;
        const why = `Failed to allocate IP for "${namespace}/${name}": no available IPs`;
        recorder.event(service, "Warning", "AllocationFailed", why);
        continue;
      }
      const next = copyWith(service, { status: { ...service.status, loadBalancer: { ingress: [{ ip }] } } });
      const written = yield* client.update(services, next, { subresource: "status" });
      if (written.ok) recorder.event(service, "Normal", "IPAllocated", `Assigned IP ["${ip}"]`);
    }
    yield INTERVAL;
  }
}

const prefixOf = (ip: string): string => ip.slice(0, ip.lastIndexOf(".") + 1);

/** The first node with a healthy speaker announces all advertised addresses. */
function* announce(client: RestClient, { context: { host, sandbox } }: Call): Task {
  const own = new Set<string>();
  for (;;) {
    const speakers = yield* client.list(pods, sandbox.namespace, { labelSelector: "component=speaker" });
    const told = yield* client.list(ADVERTISEMENTS, undefined);
    const pools = yield* client.list(POOLS, undefined);
    const [leader] = (speakers.ok ? speakers.value.items : [])
      .filter(isPodReady)
      .map(({ spec }) => spec.nodeName ?? "")
      .sort(compareText);
    const names = (told.ok ? told.value.items : []).map(({ spec }) => spec?.ipAddressPools);
    const announced = (pools.ok ? pools.value.items : []).filter(({ metadata }) =>
      names.some((some) => some === undefined || some.length === 0 || some.includes(metadata.name)),
    );
    const prefixes = new Set(announced.flatMap(addressesOf).map(prefixOf));
    for (const prefix of leader === host.name ? prefixes : []) {
      host.kernel.network.setRoute(prefix, host);
      own.add(prefix);
    }
    for (const prefix of own)
      if (leader !== host.name || !prefixes.has(prefix)) {
        own.delete(prefix);
        if (host.kernel.network.routes().get(prefix) === host.name)
          host.kernel.network.setRoute(prefix, null);
      }
    yield INTERVAL;
  }
}

export const IMAGES: readonly Entry[] = [
  {
    ...UNKNOWN,
    names: "quay.io/metallb/speaker",
    callsApi: true,
    tags: "*",
    base: [debian],
    size: 25 * MIB,
    anything: controllerProgram(announce, "metallb-speaker"),
  },
  {
    ...withSecrets({
      names: "quay.io/metallb/controller",
      makes: { "": { memberlist: password("secretkey") } },
      program: controllerProgram(assign, "metallb-controller"),
    }),
    callsApi: true,
  },
];
