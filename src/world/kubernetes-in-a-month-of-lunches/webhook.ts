/** The admission webhook from "Learn Kubernetes in a Month of Lunches": pods must not mount tokens or run as root. */
import { admissionResponse, reviewIn } from "../kit/admission-review";
import { plain } from "../kit/responses";
import { certificateFrom } from "../kit/certificates";
import { alpine, behaviorWith, type Entry } from "../kit/entry";
import { MS } from "../kit/kernel";
import { behave, MIB, type ProgramResponse, type ProgramRequest, type Executable } from "../kit/runtime";
import { at } from "../kit/shared";

const CERTIFICATE = "/run/secrets/tls/tls.crt";
const MESSAGE = "automountServiceAccountToken must be set to false";

function handleRequest(asked: ProgramRequest): ProgramResponse {
  const review = reviewIn(asked);
  if (review === undefined || !/^\/(?:validate|mutate)$/.test(asked.path)) return plain("", 404);
  if (asked.path === "/validate") {
    const isGood = at(review.object, "spec.automountServiceAccountToken") === false;
    return admissionResponse(
      review,
      isGood ? {} : { refused: { message: MESSAGE, reason: MESSAGE, code: 400 } },
    );
  }
  const isSet = at(review.object, "spec.securityContext.runAsNonRoot") !== undefined;
  const change = { op: "add", path: "/spec/securityContext/runAsNonRoot", value: true } as const;
  return admissionResponse(review, { changes: isSet ? [] : [change] });
}

const node: Executable = function* (call) {
  const isSecure = call.variables.get("USE_HTTPS") === "true";
  const certificate = isSecure ? certificateFrom(call.files.read(CERTIFICATE) ?? "") : undefined;
  if (isSecure && certificate === undefined) {
    call.err(`Error: ENOENT: no such file or directory, open '${CERTIFICATE}'\n`);
    return 1;
  }
  const port = Number(call.variables.get("PORT")) || 8080;
  const serving = {
    ports: [port],
    latency: [MS, 4 * MS],
    cpuPerRequest: MS,
    certificate: () => certificate,
    handleRequest,
  } as const;
  const logFormat = { start: () => [`restify listening at ${isSecure ? "https" : "http"}://[::]:${port}`] };
  return yield* behave(behaviorWith({ serving, logFormat, memoryBytes: 30 * MIB }), call);
};

export const LUNCHES_WEBHOOK: Entry = {
  names: "kiamol/ch16-admission-webhook",
  tags: "*",
  base: [alpine],
  size: 30 * MIB,
  tools: "alpine",
  cmd: ["node", "server.js"],
  programs: { node },
};
