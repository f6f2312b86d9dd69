/** Istio's images. */
import { admissionResponse, reviewIn, type AdmissionDecision, type Review } from "../kit/admission-review";
import { plain } from "../kit/responses";
import { debian, behaviorWith, type Entry } from "../kit/entry";
import { podClient } from "../kit/pod-client";
import {
  behave,
  MIB,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { BOOKINFO } from "./bookinfo";
import { Istiod } from "./istiod";
import { KIALI } from "./kiali";
import { isKind, read } from "./kinds";
import { divert, Proxy } from "./proxy";
import { injectSidecar, XDS_PORT } from "./sidecar";

const proxyImage = ({ context }: Call): string =>
  context.container.image.replace(/\/pilot(?=[:@]|$)/, "/proxyv2");

/** istiod's Service is named after its revision. */
function addressOf({ variables, context }: Call): string {
  const revision = variables.get("REVISION") || "default";
  return `istiod${revision === "default" ? "" : `-${revision}`}.${context.sandbox.namespace}.svc:${XDS_PORT}`;
}

function validated({ kind: { kind }, object }: Review): AdmissionDecision {
  if (!isKind(kind) || object === null) return { warnings: [`nothing acts on a ${kind} in Kubarium`] };
  const { problems, unheeded } = read(kind, object);
  if (problems.length > 0)
    return { refused: { message: `configuration is invalid: ${problems.join("; ")}`, code: 400 } };
  return { warnings: unheeded.map((path) => `${path}: unknown, or nothing acts on it in Kubarium`) };
}

/** istiod's admission webhooks: sidecar injection and validation of Istio's kinds. */
function reviewed(asked: ProgramRequest, call: Call): ProgramResponse {
  const review = reviewIn(asked);
  if (review === undefined) return plain("");
  if (!asked.path.startsWith("/inject")) return admissionResponse(review, validated(review));
  const parts = Object.entries(injectSidecar(review.object, proxyImage(call), addressOf(call)));
  return admissionResponse(review, {
    changes: parts.map(([name, value]) => ({ op: "replace", path: `/${name}`, value })),
  });
}

const discovery: Executable = (call) => {
  const client = podClient(call, "pilot-discovery");
  if (client !== undefined) call.process.spawn("discovery", new Istiod(client).run(proxyImage(call)));
  const serving = {
    ports: [15_017, 8080],
    latency: [1000, 4000],
    cpuPerRequest: 1000,
    handleRequest: reviewed,
  } as const;
  return behave(behaviorWith({ serving, memoryBytes: 60 * MIB, logFormat: {} }), call);
};

const agent: Executable = function* (call) {
  const [, verb, role = "sidecar"] = call.words;
  if (verb === "proxy" && call.context.isMain) return yield* new Proxy(call).run(role);
  if (verb === "istio-iptables" && !call.context.sandbox.hostNetwork) divert(call);
  else call.err("pilot-agent: only istio-iptables and proxy are simulated\n");
  return verb === "istio-iptables" ? 0 : 1;
};

const image = (name: string, program: string, executable: Executable): Entry => ({
  names: ["istio", "gcr.io/istio-release", "registry.istio.io/release", "registry.istio.io/testing"]
    .map((place) => `${place}/${name}`)
    .join(" "),
  tags: "any",
  base: [debian],
  size: 70 * MIB,
  tools: "debian with curl",
  entrypoint: [`/usr/local/bin/${program}`],
  programs: { [program]: executable },
});

export const IMAGES: readonly Entry[] = [
  {
    ...image("pilot", "pilot-discovery", discovery),
    user: "1337:1337",
    callsApi: true,
    gatewayLabel: "istio",
  },
  { ...image("proxyv2", "pilot-agent", agent), gatewayLabel: "istio" },
  ...BOOKINFO,
  KIALI,
];
