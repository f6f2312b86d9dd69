/** Steps shared by the stories. */
import { at, listIn, recordsIn } from "../../../../shared/data/record";
import type { HttpRequestSpec } from "../../../../cluster/commands";
import type { StoryRunner, Step } from "./story-runner";

type Predicate = (play: StoryRunner) => boolean | Promise<boolean>;

export const has = (object: unknown, type: string, status = "True"): boolean =>
  recordsIn(at(object, "status.conditions")).some((c) => c["type"] === type && c["status"] === status);
export const isDeleted = (object: unknown): boolean => at(object, "metadata.deletionTimestamp") !== undefined;
export const hasNoExecuteTaint = (node: unknown): boolean =>
  recordsIn(at(node, "spec.taints")).some(({ effect }) => effect === "NoExecute");

/** A kubectl command that reads `items` from stdin. */
export function piped(line: string, ...items: object[]): Step {
  return (play) => play.compare(`${line} -f -`, JSON.stringify({ apiVersion: "v1", kind: "List", items }));
}

export const apply = (...items: object[]): Step => piped("apply", ...items);
export const patch = (what: string, body: object, type = "merge"): string =>
  `patch ${what} --type ${type} -p '${JSON.stringify(body)}'`;

/** A kubectl command whose output is not compared. */
export function unrecorded(line: string): Step {
  return (play) => play.kubectl(line);
}

export function note(what: string, read: (play: StoryRunner) => unknown): Step {
  return async (play) => play.note(what, await read(play));
}

/** Compares the response's status code and the listed body fields. */
export function request(spec: HttpRequestSpec, ...fields: string[]): Step {
  return note(`${spec.method} ${spec.path}`, async ({ target }) => {
    const { status, body } = await target.request(spec);
    return { code: status, ...Object.fromEntries(fields.map((field) => [field, at(body, field)])) };
  });
}

/** Compares the current state of all the story's objects. */
export function snapshot(what: string): Step {
  return (play) => play.snapshot(what);
}

/** Adds the nodes and volumes with matching names to the story. */
export function includeObjects(names: RegExp): Step {
  return async (play) => {
    play.extraNames = names;
    for (const object of listIn(at(await play.get("/api/v1/nodes"), "items")))
      play.onChange({ time: play.target.now(), plural: "nodes", type: "ADDED", object });
  };
}

export const mark: Step = (play) => (play.markTime = play.target.now());

export const until = (what: string, holds: Predicate, limit?: number): Step =>
  note(`until ${what}`, (play) => play.until(() => holds(play), limit));

/** Like `until`, but also compares the time since `mark`. */
export function timed(what: string, holds: Predicate, tolerance: number, limit?: number): Step {
  return [until(what, holds, limit), (play) => play.time(what, tolerance)];
}

export function gone(plural: string, name?: string): Predicate {
  return (play) => play.one(plural, name) === undefined;
}

/** Waits until `count` pods are ready and none is terminating, then 2 s for controllers to update status. */
export function ready(count: number): Step {
  const holds: Predicate = (play) =>
    play.all("pods").filter((pod) => has(pod, "Ready")).length === count && !play.all("pods").some(isDeleted);
  return [until(`${count} pods are ready`, holds), 2];
}

export function rolledOut(what = "deploy/web"): Step {
  const last = async (play: StoryRunner): Promise<string> => {
    const { stdout, stderr } = await play.kubectl(`rollout status ${what} --timeout 90s`);
    return `${stdout}${stderr}`.trim().replace(/^.*\n/s, "");
  };
  return [note(`rollout of ${what}`, last), 3];
}

export function power(on: "on" | "off", ...nodes: string[]): Step {
  return ({ target }) => nodes.forEach((node) => target.power(node, on === "on"));
}
