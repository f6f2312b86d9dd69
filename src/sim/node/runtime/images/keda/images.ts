/** KEDA: its operator measures, and its server hands that to the API as `external.metrics.k8s.io`. */
import { Late } from "../../../../../shared/late";
import { readJson } from "../../../../../shared/read-json";
import type { RestClient } from "../../../../client/rest-client";
import type { Task } from "../../../../kernel/task";
import { MIB } from "../../image-catalog";
import type { Answer, Asked } from "../../programs/behaviour";
import type { Call, Executable } from "../../programs/call";
import { JSON_TYPE } from "../answers";
import { debian, type Entry } from "../entry";
import { podClient } from "../proxy/pod-client";
import { standIn, standInThat, UNKNOWN } from "../stand-in";

export const EXTERNAL = "external.metrics.k8s.io/v1beta1";
/** Where the operator tells what it has measured. */
const MEASURES_PORT = 9666;

export const scalers = new Late<
  (client: RestClient, call: Call) => { run(): Task; answer(asked: Asked): Answer }
>("KEDA");

export const kedaOperator: Executable = function* (call) {
  const client = call.context.isMain ? podClient(call, "keda") : undefined;
  if (client === undefined) return yield* standIn(call);
  const keda = scalers.get()(client, call);
  call.process.spawn("operator", keda.run());
  return yield* standInThat(call, (asked) => keda.answer(asked));
};

function serve({ path, query }: Asked, { context }: Call): Answer {
  if (!path.startsWith(`/apis/${EXTERNAL}/namespaces/`)) {
    const resources = [
      {
        name: "externalmetrics",
        singularName: "",
        namespaced: true,
        kind: "ExternalMetricValueList",
        verbs: ["get"],
      },
    ];
    const list = { kind: "APIResourceList", apiVersion: "v1", groupVersion: EXTERNAL, resources };
    return { status: 200, headers: JSON_TYPE, body: path.startsWith("/apis/") ? list : "ok" };
  }
  const host = `keda-operator.${context.sandbox.namespace}.svc.cluster.local`;
  const selector = encodeURIComponent(query["labelSelector"] ?? "");
  const url = `http://${host}:${MEASURES_PORT}${path}?labelSelector=${selector}`;
  const read = (body: string, { status }: Answer): Answer => ({
    status,
    headers: JSON_TYPE,
    body: readJson(body),
  });
  return { status: 200, body: "", passes: { url, read } };
}

export const KEDAS: readonly Entry[] = [
  {
    ...UNKNOWN,
    names: "ghcr.io/kedacore/keda-metrics-apiserver",
    tags: "any",
    base: [debian],
    size: 40 * MIB,
    anything: (call) => standInThat(call, serve),
  },
];
