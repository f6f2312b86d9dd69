/** KEDA triggers: their measurements and metric names. */
import { findTimeZone, isPodTerminal, parseSchedule, pods } from "../kit/api";
import type { RestClient } from "../kit/client";
import { SECOND, type Task } from "../kit/kernel";
import type { Call } from "../kit/runtime";
import { at, err, ok, readJson, textIn, type Result } from "../kit/shared";
import { fetchUrl } from "../kit/shell";
import { AMQP, AMQP_PORT } from "../rabbitmq/tools";
import { queryRedis } from "../redis/images";

/** A trigger's metadata, merged with its authentication parameters. */
export type Settings = Readonly<Record<string, string>>;

interface Place {
  readonly call: Call;
  readonly client: RestClient;
  readonly namespace: string;
}

interface Trigger {
  readonly name: (settings: Settings, namespace: string) => string;
  /** The target value per replica. */
  readonly target: (settings: Settings) => string;
  /** Name of the activation threshold setting. */
  readonly activation?: string;
  readonly measure: (settings: Settings, place: Place) => Task<Result<number, string>>;
}

const SIGNS: Settings = { " ": "", "*": "x", "/": "Sl", "?": "Qm", ",": "Cm" };
const spelled = (schedule = ""): string => schedule.replaceAll(/[ */?,]/g, (sign) => SIGNS[sign] ?? "");

function* cron(settings: Settings, { call }: Place): Task<Result<number, string>> {
  const { timezone = "", start = "", end = "", desiredReplicas } = settings;
  const zone = findTimeZone(timezone);
  if (zone === undefined) return err(`unable to load timezone: unknown time zone ${timezone}`);
  const [from, to] = [parseSchedule(start, zone), parseSchedule(end, zone)];
  if (!from.ok) return err(`error parsing start schedule: ${from.error}`);
  if (!to.ok) return err(`error parsing end schedule: ${to.error}`);
  const { now } = call.process;
  const isOn = (to.value.next(now) ?? Infinity) < (from.value.next(now) ?? Infinity);
  return ok(isOn ? Number(desiredReplicas) || 0 : 0);
}

function* redis(settings: Settings, { call }: Place): Task<Result<number, string>> {
  const { address = `${settings["host"]}:${settings["port"]}`, listName = "", password = "" } = settings;
  const [host = "", port] = address.split(":");
  const length = yield* queryRedis(call, host, ["LLEN", listName], { port: Number(port), password });
  if (typeof length === "number") return ok(length);
  return err(`connection to redis failed: ${textIn(length, "error") || `dial tcp ${address}`}`);
}

function* rabbitmq({ host = "", queueName = "" }: Settings, { call }: Place): Task<Result<number, string>> {
  const [, user = "guest:guest", name = "", port = String(AMQP_PORT)] =
    /^amqps?:\/\/(?:([^@/]*)@)?([^/:]*)(?::(\d+))?/.exec(host) ?? [];
  const url = { scheme: "http", host: name, port: Number(port), path: "/" } as const;
  const body = JSON.stringify(["count", queueName]);
  const names = { hosts: () => call.files.read("/etc/hosts"), dns: call.context.sandbox.dns };
  const request = { url, method: AMQP, headers: { authorization: user }, body };
  const outcome = yield* fetchUrl(call.process, request, { names, timeout: 3 * SECOND });
  const reply = outcome.ok ? readJson(outcome.body) : undefined;
  const count = at(reply, "count");
  if (typeof count === "number") return ok(count);
  return err(`error inspecting rabbitMQ: ${textIn(reply, "error") || `dial tcp ${name}:${port}`}`);
}

function* workload(
  { podSelector = "" }: Settings,
  { client, namespace }: Place,
): Task<Result<number, string>> {
  const found = yield* client.list(pods, namespace, { labelSelector: podSelector, quiet: true });
  if (!found.ok) return err(`error inspecting kubernetes workload: ${found.error.message}`);
  return ok(found.value.items.filter((pod) => !isPodTerminal(pod)).length);
}

export const TRIGGERS: ReadonlyMap<string, Trigger> = new Map<string, Trigger>([
  [
    "cron",
    {
      name: ({ timezone, start, end }) => `cron-${timezone}-${spelled(start)}-${spelled(end)}`,
      target: () => "1",
      measure: cron,
    },
  ],
  [
    "redis",
    {
      name: ({ listName }) => `redis-${listName}`,
      target: ({ listLength = "5" }) => listLength,
      activation: "activationListLength",
      measure: redis,
    },
  ],
  [
    "rabbitmq",
    {
      name: ({ queueName }) => `rabbitmq-${queueName}`,
      target: ({ queueLength = "20", value = queueLength }) => value,
      activation: "activationValue",
      measure: rabbitmq,
    },
  ],
  [
    "kubernetes-workload",
    {
      name: (_, namespace) => `workload-${namespace}`,
      target: ({ value = "1" }) => value,
      activation: "activationValue",
      measure: workload,
    },
  ],
]);
