/** Custom controllers from "Learn Kubernetes in a Month of Lunches". */
import {
  deployments,
  namespaces,
  secrets,
  serviceAccounts,
  type ApiObject,
  type ResourceDefinition,
} from "../kit/api";
import { isAlreadyExists, type RestClient } from "../kit/client";
import { definitionOf } from "../kit/custom-kinds";
import type { Entry } from "../kit/entry";
import { SECOND, type Task } from "../kit/kernel";
import type { Custom } from "../kit/operands";
import { podClient } from "../kit/pod-client";
import type { Executable } from "../kit/runtime";
import { at, textIn } from "../kit/shared";
import { dotnet } from "./applications";

/** The only namespace that these controllers watch. */
const HOME = "default";
const labels = { kiamol: "ch20" };

type Draft = Pick<ApiObject, "metadata">;

/** Handles an added or deleted object, and returns log lines. */
type Handler = (client: RestClient, one: Custom) => Task<readonly string[]>;

/** Exits if the watch fails, for example because the CRD is missing. */
function controller(kind: string, added: Handler, deleted: Handler): Executable {
  const def = definitionOf("ch20.kiamol.net/v1", kind, `${kind.toLowerCase()}s`, true);
  return function* control(call) {
    const client = podClient(call, "controller");
    for (; ; yield SECOND) {
      const watch = client && (yield* client.watch(def, HOME));
      if (client === undefined || watch?.ok !== true) {
        const why = watch?.ok === false ? watch.error.reason : "Unauthorized";
        call.err(
          `Unhandled exception. HttpOperationException: Operation returned an invalid status code '${why}'\n`,
        );
        return 134;
      }
      call.out("* Watching for custom object events\n");
      for (let event; (event = yield* watch.value.next()) !== undefined;) {
        const { type, object } = event;
        if (type !== "ADDED" && type !== "DELETED") continue;
        for (const line of yield* (type === "ADDED" ? added : deleted)(client, object))
          call.out(`** ${line}\n`);
        call.out(
          `* Handled event: ${type === "ADDED" ? "Added" : "Deleted"}, for ${kind}: ${object.metadata.name}\n`,
        );
      }
    }
  };
}

/** Creates an object and returns a message with the result. */
function* make(client: RestClient, def: ResourceDefinition, object: Draft): Task<string> {
  const { name, namespace } = object.metadata;
  const made = yield* client.create(def, namespace, {
    ...object,
    apiVersion: def.apiVersion,
    kind: def.kind,
  });
  const which = `${name}${namespace === undefined ? "" : `, in namespace: ${namespace}`}`;
  if (made.ok) return `Created ${def.kind}: ${which}`;
  return isAlreadyExists(made.error) ? `${def.kind} exists: ${which}` : `Error: ${made.error.message}`;
}

function* remove(
  client: RestClient,
  def: ResourceDefinition,
  name: string,
  namespace?: string,
): Task<string> {
  const gone = yield* client.delete(def, namespace, name);
  const where = namespace === undefined ? "" : `, in namespace: ${namespace}`;
  return gone.ok ? `Deleted ${def.kind}: ${name}${where}` : `Error: ${gone.error.message}`;
}

function timecheckOf({ metadata: { name }, spec }: Custom): Draft & { readonly spec: object } {
  const matchLabels = { app: "timecheck", instance: name };
  const env = [
    { name: "Application__Environment", value: textIn(spec, "environment") },
    { name: "Timer__IntervalSeconds", value: String(Number(at(spec, "interval")) || 0) },
  ];
  const containers = [
    { name: "tc", image: "kiamol/ch07-timecheck", env, volumeMounts: [{ name: "logs", mountPath: "/logs" }] },
    {
      name: "logger",
      image: "kiamol/ch03-sleep",
      command: ["sh", "-c", "tail -f /logs-ro/timecheck.log"],
      volumeMounts: [{ name: "logs", mountPath: "/logs-ro", readOnly: true }],
    },
  ];
  const pod = { automountServiceAccountToken: false, containers, volumes: [{ name: "logs", emptyDir: {} }] };
  return {
    metadata: { name, namespace: HOME, labels },
    spec: { selector: { matchLabels }, template: { metadata: { labels: matchLabels }, spec: pod } },
  };
}

const timechecks = controller(
  "Timecheck",
  function* added(client, one) {
    return [yield* make(client, deployments, timecheckOf(one))];
  },
  function* deleted(client, one) {
    return [yield* remove(client, deployments, one.metadata.name, HOME)];
  },
);

const placeOf = ({ spec }: Custom): string => `kiamol-ch20-authn-${textIn(spec, "group")}`;

/** A user is a ServiceAccount with a token, in the namespace of its group. */
const users = controller(
  "User",
  function* added(client, one) {
    const [{ name }, namespace] = [one.metadata, placeOf(one)];
    const account = { metadata: { name, namespace, labels }, automountServiceAccountToken: false };
    const annotations = { "kubernetes.io/service-account.name": name };
    const token = {
      metadata: { name: `${name}-token`, namespace, labels, annotations },
      type: "kubernetes.io/service-account-token",
    };
    return [
      yield* make(client, namespaces, { metadata: { name: namespace, labels } }),
      yield* make(client, serviceAccounts, account),
      yield* make(client, secrets, token),
    ];
  },
  function* deleted(client, one) {
    const said = yield* remove(client, serviceAccounts, one.metadata.name, placeOf(one));
    const left = yield* client.list(serviceAccounts, placeOf(one), { labelSelector: "kiamol=ch20" });
    const isLast = left.ok && left.value.items.length === 0;
    return isLast ? [said, yield* remove(client, namespaces, placeOf(one))] : [said];
  },
);

export const CONTROLLERS: readonly Entry[] = [
  dotnet("kiamol/ch20-timecheck-controller", "TimecheckController.dll", timechecks, { callsApi: true }),
  dotnet("kiamol/ch20-user-controller", "UserController.dll", users, { callsApi: true }),
];
