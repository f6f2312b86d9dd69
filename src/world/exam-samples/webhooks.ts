/** Sample admission webhooks from courses: one enforces non-root pods, the other checks images. */
import {
  admissionResponse,
  reviewIn,
  type Change,
  type AdmissionDecision,
  type Review,
} from "../kit/admission-review";
import { bodyOf, json, plain } from "../kit/responses";
import type { ServerCertificate } from "../kit/api";
import { keyPairAt } from "../kit/certificates";
import { alpine, behaviorWith, type Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { MS, type Task } from "../kit/kernel";
import { slashed } from "../kit/log-formats";
import {
  behave,
  MIB,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
  type LogFormat,
} from "../kit/runtime";
import { at, firstPart, parseImageReference, readJson, recordsIn, textIn } from "../kit/shared";

function serve(
  call: Call,
  port: number,
  certificate: ServerCertificate | undefined,
  handleRequest: (asked: ProgramRequest) => ProgramResponse,
  logFormat: LogFormat = {},
): Task<number> {
  const speed = { latency: [300, 2 * MS], cpuPerRequest: 500 } as const;
  const serving = { ...speed, ports: [port], onlyTcp: true, certificate: () => certificate, handleRequest };
  return behave(behaviorWith({ serving, logFormat }), call);
}

const refusal = (message: string): AdmissionDecision => ({ refused: { message, code: 400 } });
const setting = (name: string, value: unknown): Change => ({
  op: "add",
  path: `/spec/securityContext/${name}`,
  value,
});

/** Defaults an unset `runAsNonRoot` to true, unless the pod specifies root as its user. */
function keptFromRoot({ namespace, resource, object }: Review): AdmissionDecision {
  if (namespace === "kube-system" || namespace === "kube-public" || resource.resource !== "pods") return {};
  const nonRoot = at(object, "spec.securityContext.runAsNonRoot");
  const user = at(object, "spec.securityContext.runAsUser");
  if (nonRoot === true && user === 0)
    return refusal("runAsNonRoot specified, but runAsUser set to 0 (the root user)");
  if (nonRoot !== undefined) return {};
  const named = user === undefined ? [setting("runAsUser", 1234)] : [];
  return { changes: [setting("runAsNonRoot", user !== 0), ...named] };
}

const demo: Executable = function* (call) {
  const log = (line: string): void => call.err(`${slashed(call.process.wallTime)} ${line}\n`);
  const pair = keyPairAt(call.files, "/run/secrets/tls/tls.crt", "/run/secrets/tls/tls.key");
  if (typeof pair === "string") {
    log(pair);
    return 1;
  }
  return yield* serve(call, 8443, pair, (asked) => {
    if (asked.path !== "/mutate") return plain("404 page not found\n", 404);
    log("Handling webhook request ...");
    const review = asked.method === "POST" ? reviewIn(asked) : undefined;
    if (review !== undefined) {
      log("Webhook request handled successfully");
      return admissionResponse(review, keptFromRoot(review));
    }
    const problem =
      asked.method === "POST"
        ? plain("malformed admission review: request is nil", 400)
        : plain(`invalid method ${asked.method}, only POST requests are allowed`, 405);
    log(`Error handling webhook request: ${String(problem.body)}`);
    return problem;
  });
};

const NO_NAME = "error while parsing image name";

/** Returns the error for the first rejected image. @param registries the allowlist, or undefined to allow all */
function objection(asked: unknown, registries?: readonly string[]): string | undefined {
  for (const container of recordsIn(at(asked, "spec.containers"))) {
    const image = parseImageReference(textIn(container, "image"));
    if (image === undefined) return NO_NAME;
    if (image.full.endsWith(":latest")) return "Images using latest tag are not allowed";
    if (registries?.includes(firstPart(image.repository)) === false)
      return "Images from a non whitelisted registry";
  }
  return undefined;
}

/** The registry allowlist applies to the validating webhook, but not to ImagePolicyWebhook. */
function bounce(asked: ProgramRequest, registries: readonly string[] | undefined): ProgramResponse {
  if (asked.path !== "/" && asked.path !== "/image_policy") return json({ message: "Not Found" }, 404);
  if (asked.method !== "POST") return json({ message: "Method Not Allowed" }, 405);
  const review = asked.path === "/" ? reviewIn(asked) : undefined;
  const sent = readJson(bodyOf(asked));
  if (sent === undefined || (asked.path === "/" && review === undefined))
    return json({ message: "Bad Request" }, 400);
  const reason = review === undefined ? objection(sent) : objection(review.object, registries);
  if (reason === NO_NAME) return json(reason, 500);
  if (review !== undefined) return admissionResponse(review, reason === undefined ? {} : refusal(reason));
  const status = { allowed: reason === undefined, reason };
  return json({ metadata: { creationTimestamp: null }, spec: {}, status });
}

const bouncer: Executable = function* (call) {
  const told = (variable: string, ...flags: readonly string[]): string =>
    flags.map((flag) => flagOf(call.words, flag)).find((value) => value !== undefined) ??
    call.variables.get(`BOUNCER_${variable}`) ??
    "";
  const [cert, key] = [told("CERTIFICATE", "cert", "c"), told("KEY", "key", "k")];
  const registries = told("REGISTRY_WHITELIST", "registry-whitelist").match(/[^,]+/g) ?? undefined;
  call.out(
    registries === undefined
      ? "WARN: accepting images from ALL registries\n"
      : `Accepting only images from these registries: [${registries.join(" ")}]\n` +
          "WARN: this feature is implemented only by the ValidatingAdmissionWebhook code\n",
  );
  const pair = cert === "" || key === "" ? undefined : keyPairAt(call.files, cert, key, call.cwd);
  if (typeof pair === "string") {
    call.err(`${pair}\n`);
    return 1;
  }
  return yield* serve(
    call,
    Number(told("PORT", "port", "p")) || 1323,
    pair,
    (asked) => bounce(asked, registries),
    {
      access:
        ({ method, text }, { status }) =>
        () =>
          `method=${method}, uri=${text}, status=${status}`,
    },
  );
};

export const WEBHOOKS: readonly Entry[] = [
  {
    names: "stackrox/admission-controller-webhook-demo",
    tags: "*",
    base: [],
    size: 8 * MIB,
    tools: "none",
    entrypoint: ["/webhook-server"],
    programs: { "webhook-server": demo },
  },
  {
    names: "kainlite/kube-image-bouncer flavio/kube-image-bouncer",
    tags: "*",
    base: [alpine],
    size: 12 * MIB,
    tools: "alpine",
    folder: "/app",
    exposes: [1323],
    entrypoint: ["./kube-image-bouncer"],
    programs: { "kube-image-bouncer": bouncer },
  },
];
