/** Steps of the node stories. Each story is about the pod `pod` in its namespace, unless it says otherwise. */
import { at, recordsIn, textIn } from "../../../../shared/data/record";
import { gone, has, until } from "../stories/steps";
import type { Step, StoryRunner } from "../stories/story-runner";

export const IMAGE = "busybox:1.36";
export const NODE = "worker-1";
/** The `plural` of the changes that hold a row of `kubectl get pods --watch`. */
export const ROWS = "rows";
/** The note that holds the number of changes that belong to the story. */
export const CHANGE_COUNT = "changes";

export const UNTIL_TERM = "trap 'exit 0' TERM; sleep 9999 & wait";
const WAIT_LIMIT_SECONDS = 200;

export const container = (script: string, fields: object = {}): object => ({
  name: "app",
  image: IMAGE,
  command: ["sh", "-c", script],
  ...fields,
});

function send(method: "POST" | "PATCH" | "DELETE", path: string, body?: object): Step {
  return async ({ target, name }) => {
    const response = await target.request({ method, path: `/api/v1/namespaces/${name}/${path}`, body });
    if (response.status < 200 || response.status > 299)
      throw new Error(`${name}: ${method} ${path}: ${response.error || textIn(response.body, "message")}`);
  };
}

export const pod = (app: object, spec: object = {}, name = "pod"): Step =>
  send("POST", "pods", { metadata: { name, labels: { app: "web" } }, spec: { containers: [app], ...spec } });

export const service = (name: string, spec: object): Step =>
  send("POST", "services", { metadata: { name }, spec: { selector: { app: "web" }, ...spec } });

export const resize = (resources: object): Step =>
  send("PATCH", "pods/pod/resize", { spec: { containers: [{ name: "app", resources }] } });

export const requestDeletion = (name = "pod"): Step => send("DELETE", `pods/${name}`);

export function onNode(line: string): Step {
  return ({ target }) => target.onNode(line);
}

export function containerStatuses(object: unknown): Record<string, unknown>[] {
  return ["initContainerStatuses", "containerStatuses"].flatMap((field) =>
    recordsIn(at(object, `status.${field}`)),
  );
}

export const untilPod = (what: string, holds: (pod: unknown) => boolean, name = "pod"): Step =>
  until(`${name} ${what}`, (play) => holds(play.one("pods", name)), WAIT_LIMIT_SECONDS);

export const untilReady = (name?: string): Step => untilPod("is ready", (it) => has(it, "Ready"), name);

export const untilGone = (name = "pod"): Step =>
  until(`${name} is gone`, gone("pods", name), WAIT_LIMIT_SECONDS);

/** Waits for a terminal phase, and for the status updates that follow it. */
export const untilEnded: Step = [
  untilPod("has ended", (it) => /^(?:Succeeded|Failed)$/.test(textIn(at(it, "status"), "phase"))),
  4,
];

/** Waits until a container has restarted `count` times, and is in the given state. */
export function untilRestarted(count: number, state = "running", limit = 300): Step {
  const holds = (play: StoryRunner): boolean =>
    containerStatuses(play.one("pods")).some(
      (status) => Number(status["restartCount"]) >= count && at(status, `state.${state}`) !== undefined,
    );
  return until(`restart ${count}`, holds, limit);
}

export function untilEvent(reason: string, count = 1, limit = WAIT_LIMIT_SECONDS): Step {
  const holds = ({ take }: StoryRunner): boolean =>
    take.changes.some(
      ({ object }) => at(object, "reason") === reason && Number(at(object, "count")) >= count,
    );
  return until(`Event ${reason}`, holds, limit);
}

/** The pause gives a shell in the slow guest time to set its trap. */
export const deleteWhenReady: Step = [untilReady(), 4, requestDeletion(), untilGone(), 1];

/** Records the rows that the API server prints during the steps. Then removes the pods, to keep the guest fast. */
export function nodeStory(steps: Step): Step {
  return async (play) => {
    const { target, name, take } = play;
    const onTable = (event: unknown): void => {
      for (const row of recordsIn(at(event, "object.rows")))
        take.changes.push({
          time: target.now(),
          plural: ROWS,
          type: textIn(event, "type"),
          object: row["cells"],
        });
    };
    const path = `/api/v1/namespaces/${name}/pods?watch=1&resourceVersion=0&timeoutSeconds=3000`;
    const stop = target.watch(path, onTable, () => {}, "application/json;as=Table;v=v1;g=meta.k8s.io");
    await play.run([0.5, steps, 0.5]);
    stop();
    play.note(CHANGE_COUNT, take.changes.length);
    await play.run(send("DELETE", "pods?gracePeriodSeconds=1"));
  };
}
