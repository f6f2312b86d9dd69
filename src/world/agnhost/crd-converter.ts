/**
 * `agnhost crd-conversion-webhook`: converts between `hostPort` in stable.example.com/v1 and `host` and `port` in v2.
 */
import { bodyOf, json, plain } from "../kit/responses";
import { klogLine } from "../kit/api";
import { keyPairAt } from "../kit/certificates";
import { behaviorWith } from "../kit/entry";
import { MS, type Task } from "../kit/kernel";
import { behave, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { at, readJson, recordsIn, textIn } from "../kit/shared";

const [V1, V2] = ["stable.example.com/v1", "stable.example.com/v2"];

/** Returns the converted object or an error message. */
function converted(object: Record<string, unknown>, apiVersion: string): object | string {
  const from = textIn(object, "apiVersion");
  if (from !== V1 && from !== V2) return `unexpected conversion version "${from}"`;
  if (apiVersion !== (from === V1 ? V2 : V1)) return `unexpected conversion version "${apiVersion}"`;
  if (from === V2) {
    const { host, port, ...rest } = object;
    const hostPort = `${textIn(object, "host")}:${textIn(object, "port")}`;
    return { ...rest, apiVersion, ...((host ?? port) !== undefined && { hostPort }) };
  }
  const { hostPort, ...rest } = object;
  if (hostPort === undefined) return { ...rest, apiVersion };
  const parts = textIn(object, "hostPort").split(":");
  if (parts.length !== 2) return `invalid hostPort value \`${parts.join(":")}\``;
  return { ...rest, apiVersion, host: parts[0], port: parts[1] };
}

function handleRequest(asked: ProgramRequest): ProgramResponse {
  if (asked.path === "/readyz") return plain("ok");
  if (asked.path !== "/crdconvert") return plain("404 page not found\n", 404);
  const review = readJson(bodyOf(asked));
  const request = at(review, "request");
  if (request === undefined) return plain("the body is no ConversionReview\n", 400);
  const all = recordsIn(at(request, "objects")).map((one) =>
    converted(one, textIn(request, "desiredAPIVersion")),
  );
  const message = all.find((one) => typeof one === "string");
  const outcome =
    message === undefined
      ? { convertedObjects: all, result: { status: "Success" } }
      : { convertedObjects: null, result: { status: "Failure", message } };
  const response = { uid: textIn(request, "uid"), ...outcome };
  return json({ kind: "ConversionReview", apiVersion: textIn(review, "apiVersion"), response });
}

export function* convertKinds(call: Call, flag: (name: string) => string | undefined): Task<number> {
  const pair = keyPairAt(
    call.files,
    flag("tls-cert-file") ?? "",
    flag("tls-private-key-file") ?? "",
    call.cwd,
  );
  if (typeof pair === "string") {
    call.err(`${klogLine(call.process.wallTime, "F", "config.go:48", pair)}\n`);
    return 255;
  }
  const speed = { latency: [300, 2 * MS], cpuPerRequest: 500 } as const;
  const serving = {
    ...speed,
    ports: [Number(flag("port") ?? 443)],
    certificate: () => pair,
    handleRequest,
  };
  return yield* behave(behaviorWith({ serving }), call);
}
