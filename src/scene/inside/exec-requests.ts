/** Recognizes the requests that a pod sends for a command of the user's `kubectl exec`. */
import { RequestRound } from "../../kubernetes/apiserver/request-round";
import { isOperatorRequest } from "./request-view";

const POD_NAME = "authentication.kubernetes.io/pod-name";

/** True if the exec request is in the round's causal chain. */
function isCausedBy({ cause, process }: RequestRound, exec: RequestRound): boolean {
  let id = cause;
  while (id > exec.cause) id = process.kernel.trace.fact(id)?.cause ?? 0;
  return id !== 0 && id === exec.cause;
}

export function isFromExec(round: RequestRound): boolean {
  const { sender, process, at } = round;
  const [pod] = sender?.extra[POD_NAME] ?? [];
  if (pod === undefined) return false;
  const action = process.kernel.rounds?.trails.find((trail) => trail.at <= at);
  return (action?.rounds ?? []).some(
    (exec) =>
      exec instanceof RequestRound &&
      exec.info.subresource === "exec" &&
      exec.info.name === pod &&
      isOperatorRequest(exec) &&
      exec.at <= at &&
      isCausedBy(round, exec),
  );
}
