/** KEDA: the operator collects metrics, and its server exposes them as `external.metrics.k8s.io`. */
import { JSON_TYPE } from "../kit/responses";
import { imageRunning } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { podClient } from "../kit/pod-client";
import type { ProgramResponse, ProgramRequest, Call, Executable } from "../kit/runtime";
import { certificate, withSecrets } from "../kit/secrets";
import { readJson } from "../kit/shared";
import { standIn, standInThat } from "../kit/stand-in";
import { EXTERNAL, Keda } from "./keda";

/** The port on which the operator serves its metrics. */
const MEASURES_PORT = 9666;

const kedaOperator: Executable = function* (call) {
  const client = call.context.isMain ? podClient(call, "keda") : undefined;
  if (client === undefined) return yield* standIn(call);
  const keda = new Keda(client, call);
  return yield* standInThat(call, (asked) => keda.handle(asked));
};

function serve({ path, query }: ProgramRequest, { context }: Call): ProgramResponse {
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
  const read = (body: string, { status }: ProgramResponse): ProgramResponse => ({
    status,
    headers: JSON_TYPE,
    body: readJson(body),
  });
  return { status: 200, body: "", passes: { url, read } };
}

export const IMAGES: readonly Entry[] = [
  {
    ...withSecrets({
      names: "ghcr.io/kedacore/keda",
      makes: { "cert-rotation": { "kedaorg-certs": certificate("keda-operator") } },
      program: kedaOperator,
    }),
    callsApi: true,
  },
  imageRunning("ghcr.io/kedacore/keda-metrics-apiserver", 40, (call) => standInThat(call, serve)),
];
