/** kubeadm's client for the etcd members on the masters (cmd/kubeadm/app/util/etcd). */
import { err, ok, type Result } from "../../shared/result";
import { pods } from "../../kubernetes/api/kinds/pod";
import { holderOf } from "../../shared/pki/holder";
import { verifyDates } from "../../shared/pki/validity";
import type { RestClient } from "../../kubernetes/client/rest-client";
import { EtcdClient } from "../../kubernetes/etcd/client";
import { ERR_DEADLINE } from "../../kubernetes/etcd/client/wire";
import type { EtcdError, MemberInfo } from "../../kubernetes/etcd/records";
import type { ConnectOptions } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import { MINUTE, MS, SECOND } from "../../machine/kernel/time";
import type { ShellIo } from "../../machine/userland/shell/shell-io";
import { ETCD_PKI } from "../bootstrap/manifests";
import { API_CALL } from "./admin-client";
import { poll } from "./phases";

const CALL = { timeout: 2 * SECOND };
const RETRY_TIMEOUT = 2 * MINUTE;
const RETRY_INTERVAL = 500 * MS;
const CERTIFICATE = `${ETCD_PKI}/healthcheck-client.crt`;

type Members = readonly MemberInfo[];
type Outcome<T> = Task<Result<T, string>>;
type Operation = (
  client: EtcdClient,
  members: Members,
  own: MemberInfo | undefined,
) => Task<Result<{ readonly members: Members }, Pick<EtcdError, "message">>>;

/** Returns the etcd pods' client addresses. Upstream reads an annotation that repeats `--advertise-client-urls`. */
function* podAddresses(api: RestClient): Outcome<readonly string[]> {
  const labelSelector = "component=etcd,tier=control-plane";
  const list = yield* api.list(pods, "kube-system", { ...API_CALL, labelSelector });
  if (!list.ok) return err(list.error.message ?? "");
  const addresses = list.value.items
    .flatMap(({ spec }) => spec.containers[0]?.command ?? [])
    .flatMap((flag) => /^--advertise-client-urls=https:\/\/([\d.]+)/.exec(flag)?.[1] ?? []);
  return addresses.length > 0 ? ok(addresses) : err(ERR_DEADLINE.message);
}

export class StackedEtcd {
  readonly #io: ShellIo;
  readonly #options: ConnectOptions;
  readonly #clients = new Map<string, EtcdClient>();
  /** The etcd endpoints, in the order in which they are tried. */
  #endpoints: readonly string[];

  private constructor(io: ShellIo, endpoints: readonly string[], certificate: string) {
    this.#io = io;
    this.#endpoints = endpoints;
    this.#options = { identity: holderOf(certificate), verify: verifyDates, dialTimeout: CALL.timeout };
  }

  /** Finds etcd through its mirror pods, then takes the endpoints from its member list. */
  static *connect(io: ShellIo, api: RestClient): Outcome<StackedEtcd> {
    const addresses = yield* poll(io, () => podAddresses(api), RETRY_TIMEOUT, RETRY_INTERVAL);
    if (!addresses.ok) return err(`could not retrieve the list of etcd endpoints: ${addresses.error}`);
    const certificate = io.files.read(CERTIFICATE);
    if (certificate === undefined)
      return err(`error creating etcd client: open ${CERTIFICATE}: no such file or directory`);
    const etcd = new StackedEtcd(io, addresses.value, certificate);
    const synced = yield* etcd.#retry(function* list(_, members) {
      return ok({ members });
    });
    return synced.ok ? ok(etcd) : err(`error syncing endpoints with etcd: ${synced.error}`);
  }

  /** Requests each voter's status in turn. Returns an error unless a majority is healthy. */
  *checkHealth(): Task<string | undefined> {
    const errors: string[] = [];
    for (const ip of this.#endpoints) {
      const status = yield* poll(
        this.#io,
        () => this.#client(ip).status(CALL),
        RETRY_TIMEOUT,
        RETRY_INTERVAL,
      );
      const member = `member https://${ip}:2379`;
      if (!status.ok) errors.push(`the status of ${member} is not available: ${ERR_DEADLINE.message}`);
      else if (status.value.leader === 0) errors.push(`${member} is not healthy: etcdserver: no leader`);
      else if (status.value.alarms.length > 0) errors.push(`${member} is not healthy: alarm:NOSPACE`);
    }
    if (errors.length * 2 < this.#endpoints.length) return undefined;
    return errors.length === 1 ? errors[0] : `[${errors.join(", ")}]`;
  }

  /** Adds this machine as a learner, unless a member has its address already. */
  addLearner(): Outcome<Members> {
    const { name, ip } = this.#io.process.host;
    return this.#retry(function* add(client, members, own) {
      if (own !== undefined) return ok({ members });
      const id = Math.max(...members.map((member) => member.id)) + 1;
      return yield* client.memberAdd({ id, name, ip, learner: true }, CALL);
    });
  }

  /** Waits until this machine's learner has started, then until etcd accepts its promotion. */
  *promote(id: number): Outcome<Members> {
    const started = yield* this.#retry(function* hasStarted(_, members, own) {
      return own?.learner === true && own.name === ""
        ? err({ message: `the etcd member ${id.toString(16)} is not started` })
        : ok({ members });
    });
    if (!started.ok) return started;
    return yield* this.#retry(function* promote(client, members, own) {
      return own?.learner === false ? ok({ members }) : yield* client.memberPromote(id, CALL);
    });
  }

  /** Removes this machine's member, unless it is the only one. */
  remove(): Outcome<Members> {
    return this.#retry(function* remove(client, members, own) {
      return own === undefined || members.length === 1
        ? ok({ members })
        : yield* client.memberRemove(own.id, CALL);
    });
  }

  #retry(operation: Operation): Outcome<Members> {
    return poll(this.#io, () => this.#attempt(operation), RETRY_TIMEOUT, RETRY_INTERVAL);
  }

  /** Lists the members first, because an earlier attempt may have succeeded without a response. */
  *#attempt(operation: Operation): Outcome<Members> {
    for (const endpoint of this.#endpoints) {
      const client = this.#client(endpoint);
      const list = yield* client.memberList(CALL);
      if (!list.ok) continue;
      const own = list.value.members.find(({ ip }) => ip === this.#io.process.host.ip);
      const result = yield* operation(client, list.value.members, own);
      const { members } = result.ok ? result.value : list.value;
      const voters = members.filter(({ learner, name }) => !learner && name !== "").map(({ ip }) => ip);
      // Round-robin, like gRPC's balancer.
      const next = voters.indexOf(endpoint) + 1;
      if (voters.length > 0) this.#endpoints = [...voters.slice(next), ...voters.slice(0, next)];
      return result.ok ? ok(members) : err(result.error.message);
    }
    return err(ERR_DEADLINE.message);
  }

  #client(ip: string): EtcdClient {
    const client = this.#clients.get(ip) ?? new EtcdClient(this.#io.process, ip, this.#options);
    this.#clients.set(ip, client);
    return client;
  }
}
