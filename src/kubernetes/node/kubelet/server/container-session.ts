/** Proxies `exec`, `attach` and `portForward` sessions to the runtime (`pkg/kubelet/server/server.go`). */
import { valuesOf, type ApiRequest, type ApiResponse } from "../../../../shared/http/http";
import { STREAM_END, type Exchange } from "../../../../machine/kernel/connection";
import type { Task } from "../../../../machine/kernel/task";
import type { CriResult } from "../../runtime/cri/types";
import { plainId, statusOf, type ContainerTarget } from "./container-logs";
import { text, type ServerParts } from "./parts";

/** Proxies an exec or attach session. Returns undefined after streaming. */
export function* containerSession(
  parts: ServerParts,
  exchange: Exchange,
  what: "exec" | "attach",
  { namespace, pod: podName, container }: ContainerTarget,
): Task<ApiResponse | undefined> {
  const request = exchange.request as ApiRequest;
  const pod = parts.pods.byName(namespace, podName);
  if (pod === undefined) return text(404, "pod does not exist");
  const status = statusOf(parts.statuses.previous(pod), container);
  if (status?.state?.running === undefined)
    return text(500, `container not found (${JSON.stringify(container)})`);
  const containerId = plainId(status.containerID);
  const { query } = request;
  if (what === "exec") yield* parts.volumes.look(pod.metadata.uid);
  const session = parts.cri.session(
    what === "attach"
      ? { method: "Attach", containerId }
      : {
          method: "Exec",
          containerId,
          command: valuesOf(request, "command"),
          stdin: query["input"] === "1",
          tty: query["tty"] === "1",
        },
  );
  return yield* passSession(parts, exchange, session);
}

/** Proxies a port-forward session (`getPortForward`). */
export function* portSession(
  parts: ServerParts,
  exchange: Exchange,
  namespace: string,
  podName: string,
): Task<ApiResponse | undefined> {
  const pod = parts.pods.byName(namespace, podName);
  if (pod === undefined) return text(404, "pod does not exist");
  const podUids = [pod.metadata.uid];
  const listed = yield* parts.cri.call("ListPodSandbox", { podUids });
  const sandbox = listed.ok ? listed.value[0]?.sandboxes.find((s) => s.state === "READY") : undefined;
  if (sandbox === undefined) return text(500, `failed to find sandbox of pod ${podUids[0]}`);
  const session = parts.cri.session({ method: "PortForward", sandboxId: sandbox.id });
  return yield* passSession(parts, exchange, session);
}

function* passSession(
  parts: ServerParts,
  exchange: Exchange,
  session: Exchange,
): Task<ApiResponse | undefined> {
  exchange.closed.addWaiter({ settled: () => session.cancel() });
  const begun = yield* session.response;
  if (!begun.ok) return text(500, "error reading from server: EOF");
  const result = begun.value as CriResult<"StopContainer">;
  if (!result.ok) return text(500, result.error.message);
  exchange.begin({ status: 101, headers: {}, body: undefined } satisfies ApiResponse);
  const reader = parts.process.spawn("session input", passInput(exchange, session));
  yield* session.pipeTo(exchange);
  reader.cancel();
  exchange.end();
  return undefined;
}

function* passInput(exchange: Exchange, session: Exchange): Task {
  for (;;) {
    const item = yield* exchange.input.receive();
    if (item === STREAM_END) return;
    session.send(item);
  }
}
