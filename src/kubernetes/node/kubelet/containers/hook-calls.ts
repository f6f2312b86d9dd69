import type { ApiRequest, ApiResponse } from "../../../../shared/http/http";
import { minorOf, versionOf } from "../../../../shared/kubernetes/version";
import type { Process } from "../../../../machine/kernel/process";
import type { Task } from "../../../../machine/kernel/task";
import type { Micros } from "../../../../machine/kernel/time";
import { criErrorText, type CriClient } from "../../runtime/cri/client";
import { fullName } from "../pods/pod-kind";
import type { Handler, HookTarget, HttpGet } from "./hooks";
import { portNumber, headersOf } from "./http-get";

/** Runs a hook's command or HTTP request. Returns the error, if any. */
export function* callHook(
  process: Process,
  cri: CriClient,
  handler: Handler,
  target: HookTarget,
  limit: Micros,
): Task<string | undefined> {
  if (handler.exec !== undefined) {
    const command = handler.exec.command ?? [];
    const { containerId } = target;
    const result = yield* cri.call("ExecSync", { containerId, command, timeout: limit }, { timeout: 0 });
    if (result.ok && result.value.exitCode === 0) return undefined;
    const line = command.join(" ");
    const error = result.ok
      ? `command '${line}' exited with ${result.value.exitCode}: ${result.value.stderr}`
      : criErrorText(result.error);
    const output = JSON.stringify(result.ok ? result.value.output : "");
    return hookError(`Exec lifecycle hook ([${line}])`, target, `${error}, message: ${output}`);
  }
  const http = handler.httpGet;
  if (http === undefined) return undefined;
  const error = yield* runHttpGet(process, http, target, limit);
  return error && hookError(`HTTP lifecycle hook (${http.path ?? "/"})`, target, error);
}

function hookError(hook: string, { pod, container }: HookTarget, error: string): string {
  const podName = `${fullName(pod)}(${pod.metadata.uid})`;
  return `${hook} for Container "${container.name}" in Pod "${podName}" failed - error: ${error}`;
}

function* runHttpGet(
  process: Process,
  http: HttpGet,
  target: HookTarget,
  limit: Micros,
): Task<string | undefined> {
  const resolved = portNumber(target.container, http.port);
  if (!resolved.ok) return resolved.error;
  const port = resolved.value;
  const ip = http.host === undefined || http.host === "" ? target.podIp : http.host;
  const request: ApiRequest = {
    method: "GET",
    path: http.path ?? "/",
    query: {},
    headers: headersOf(http, { "user-agent": `kube-lifecycle/${minorOf(versionOf(process))}` }),
    body: undefined,
  };
  const connection = process.connect(ip, port);
  const response = yield* connection.call(request, { timeout: limit });
  connection.close();
  if (!response.ok) return `Get "http://${ip}:${port}${request.path}": ${response.error}`;
  const { status } = response.value as ApiResponse;
  return status < 400 ? undefined : `unexpected HTTP status: ${status}`;
}
