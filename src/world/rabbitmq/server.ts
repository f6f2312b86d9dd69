/** RabbitMQ: queues that deliver each message to one consumer. */
import { NO_HTTP, plain } from "../kit/responses";
import { SECOND } from "../kit/kernel";
import { isOpen } from "../kit/probes";
import type { ProgramResponse, ProgramRequest, Call, Executable } from "../kit/runtime";
import { isRecord, readJson, textIn, textsIn } from "../kit/shared";
import { standIn } from "../kit/stand-in";
import { AMQP, AMQP_PORT, HEARTBEAT } from "./tools";

interface Message {
  readonly queue: string;
  readonly body: string;
  readonly tag: string;
  /** Time of the consumer's last heartbeat, or 0 if the message is not assigned to a consumer. */
  readonly heard: number;
}

interface Broker {
  readonly queues: readonly string[];
  readonly messages: readonly Message[];
  /** The total number of messages published. */
  readonly count: number;
}

const PATH = "/var/lib/rabbitmq/mnesia/queues.json";

const nodeName = ({ variables }: Call): string => `rabbit@${variables.get("HOSTNAME") ?? "localhost"}`;

/** Users are stored under the node's name, so a pod with a new name starts without any. */
const userFile = (call: Call): string => `/var/lib/rabbitmq/mnesia/${nodeName(call)}/user`;

/** `RABBITMQ_DEFAULT_USER` and `RABBITMQ_DEFAULT_PASS` apply only to a node without data. */
export function seedDefaultUser(call: Call): void {
  if (call.files.isFile(userFile(call))) return;
  const login = ["USER", "PASS"].map((name) => call.variables.get(`RABBITMQ_DEFAULT_${name}`) ?? "guest");
  call.files.write(userFile(call), login.join(":"));
}

function stored({ files, process }: Pick<Call, "files" | "process">): Broker {
  const found = readJson(files.read(PATH) ?? "");
  if (!isRecord(found)) return { queues: [], messages: [], count: 0 };
  const messages = (Array.isArray(found["messages"]) ? found["messages"] : []).filter(isRecord).map((one) => {
    const heard = Number(one["heard"]) || 0;
    const isLost = process.now - heard > 3 * HEARTBEAT;
    return {
      queue: textIn(one, "queue"),
      body: textIn(one, "body"),
      tag: textIn(one, "tag"),
      heard: isLost ? 0 : heard,
    };
  });
  return { queues: textsIn(found["queues"]), messages, count: Number(found["count"]) || 0 };
}

const REFUSED = "ACCESS_REFUSED - Login was refused using authentication mechanism PLAIN.";
const refusal =
  `logging in to AMQP server: server connection error 403, message: ${REFUSED} ` +
  "For details see the broker logfile.";

/** Returns the new broker state and the reply. */
function applyCommand(broker: Broker, words: readonly string[], now: number): readonly [Broker, object] {
  const [verb, name = "", body = ""] = words;
  const { queues, messages, count } = broker;
  const change = (heard: number) => ({
    ...broker,
    messages: messages.map((one) => (one.tag === name ? { ...one, heard } : one)),
  });
  switch (verb) {
    case "declare":
      return [{ ...broker, queues: [...new Set([...queues, name])] }, {}];
    case "delete": {
      const left = messages.filter(({ queue }) => queue !== name);
      const changed = { ...broker, queues: queues.filter((queue) => queue !== name), messages: left };
      return [changed, { count: messages.length - left.length }];
    }
    case "publish": {
      // Messages to a missing queue are dropped silently.
      if (!queues.includes(name)) return [broker, {}];
      const message = { queue: name, body, tag: String(count + 1), heard: 0 };
      return [{ ...broker, messages: [...messages, message], count: count + 1 }, {}];
    }
    case "take": {
      const why = `server channel error 404, message: NOT_FOUND - no queue '${name}' in vhost '/'`;
      if (!queues.includes(name)) return [broker, { error: `basic.consume: ${why}` }];
      const next = messages.find(({ queue, heard }) => queue === name && heard === 0);
      if (next === undefined) return [broker, {}];
      const taken = messages.map((one) => (one === next ? { ...one, heard: now } : one));
      return [
        { ...broker, messages: taken },
        { body: next.body, tag: next.tag },
      ];
    }
    case "count":
      if (!queues.includes(name)) return [broker, { error: `NOT_FOUND - no queue '${name}' in vhost '/'` }];
      return [broker, { count: messages.filter(({ queue, heard }) => queue === name && heard === 0).length }];
    case "done":
      return [{ ...broker, messages: messages.filter(({ tag }) => tag !== name) }, {}];
    case "works":
      return [change(now), {}];
    default:
      return [change(0), {}];
  }
}

export function handleAmqpRequest({ method, headers, request }: ProgramRequest, call: Call): ProgramResponse {
  if (method !== AMQP) return NO_HTTP;
  const { files, process } = call;
  if (headers.authorization !== files.read(userFile(call)))
    return {
      ...plain(JSON.stringify({ error: refusal })),
      rejection: { reason: "credentials", message: REFUSED },
    };
  const before = stored(call);
  const words = textsIn(readJson(textIn(request, "body")));
  const [after, reply] = applyCommand(before, words, process.now);
  if (after !== before) files.write(PATH, JSON.stringify(after));
  return plain(JSON.stringify(reply));
}

/** Commands used by probes and hooks. All succeed while the broker responds. */
const CHECKS = /^(?:ping|status|cluster_status|node_health_check|await_startup|wait|is_running|check_\w+)$/;
/** The CLI's exit code when the node is unreachable. */
const UNAVAILABLE = 69;

/** `rabbitmqctl list_queues`, `rabbitmq-diagnostics -q ping` */
export const rabbitmqctl: Executable = function* (call) {
  const [name = "", ...args] = call.words;
  const verb = args.find(
    (word, i) => !word.startsWith("-") && !/^(?:-[nt]|--node|--timeout)$/.test(args[i - 1] ?? ""),
  );
  if (verb !== "list_queues" && !CHECKS.test(verb ?? "")) return yield* standIn(call);
  const node = nodeName(call);
  const waits = verb === "wait" || verb === "await_startup";
  for (let tries = waits ? 10 : 1; !(yield* isOpen(call, "localhost", AMQP_PORT)); yield SECOND)
    if (--tries === 0) {
      call.err(`Error: unable to perform an operation on node '${node}'.\n`);
      return UNAVAILABLE;
    }
  if (verb !== "list_queues") {
    call.out(verb === "ping" ? "Ping succeeded\n" : `${name}: node ${node} is running\n`);
    return 0;
  }
  const { queues, messages } = stored(call);
  const rows = queues.map((name) => `${name}\t${messages.filter(({ queue }) => queue === name).length}\n`);
  call.out(`Timeout: 60.0 seconds ...\nListing queues for vhost / ...\nname\tmessages\n${rows.join("")}`);
  return 0;
};
