/** Tests the move and the conditions for traced requests on a running cluster. */
import { expect, it } from "vitest";
import { readLesson } from "../../app/lessons/format/read-lesson";
import { Student } from "./student";

const block = (name: string, lines: readonly string[]): string => ["```" + name, ...lines, "```"].join("\n");

/** Plays a step and returns whether all conditions hold. */
function isSolved(
  setup: readonly string[],
  moves: readonly string[],
  conditions: readonly string[],
): Promise<boolean> {
  const result = readLesson(
    [
      "---\nformat: 1\ntitle: Test\nminutes: 1\ncluster: { masters: 1, workers: 1 }\n---",
      block("setup", ["let client = web.pod", "wait 3 s", ...setup]),
      block(
        "check",
        conditions.map((condition) => `- Goal \`${condition}\``),
      ),
      block("wait", ["up to 1 s"]),
      block("do", moves),
    ].join("\n\n"),
  );
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return new Student(result.lesson).solve(result.lesson.steps[0]!);
}

const TO_WEB = "send a request from pod {client} to http://web/";

it("reads the path and the response of a request", async () => {
  const conditions = [
    "status is 200",
    "cause is none",
    "from is {client}",
    "services is web",
    "via is clusterIP",
    "hops has dns, service",
    "pod has web-",
  ];
  expect(
    await isSolved(
      [],
      [TO_WEB],
      conditions.map((text) => `request.${text}`),
    ),
  ).toBe(true);
});

it("sends from a workload's pod, and reads the response and the last pod behind a proxy", async () => {
  const setup = [
    "$ kubectl create deployment api -n kube-public --image=nginx:1.27",
    "$ kubectl expose deployment api -n kube-public --port=80",
    "$ kubectl set env deployment/web UPSTREAM=http://api.kube-public/",
    "wait 40 s",
  ];
  const moves = ["send a request from a pod of kube-public/api to http://web.default/"];
  const conditions = [
    "from has kube-public/api-",
    "pod has web-",
    "pods has web-",
    "pods has kube-public/api-",
    "server has kube-public/api-",
    "workload is kube-public/api",
    "kind is Deployment",
    "image is nginx:1.27",
    "new is no",
    "body has web-",
  ];
  expect(
    await isSolved(
      setup,
      moves,
      conditions.map((text) => `request.${text}`),
    ),
  ).toBe(true);
});

it("calls a replacement at its own address", async () => {
  const moves = [
    "delete all pods of web",
    "wait 10 s",
    "let address = web.address",
    "send a request from a pod of web to http://{address}:8080/",
  ];
  const conditions = [
    "web.newReady is 3",
    "web.kind is Deployment",
    "request.workload is web",
    "request.new is yes",
    "request.ok is yes",
  ];
  expect(await isSolved([], moves, conditions)).toBe(true);
});

it("counts the step's requests, and reads the failure of the newest one", async () => {
  const moves = [TO_WEB, "send a request from pod default/{client} to http://missing/"];
  const conditions = [
    "request.count is 2",
    "request.ok is no",
    "request.cause is name-not-found",
    "request.pods does not print web",
  ];
  expect(await isSolved([TO_WEB], moves, conditions)).toBe(true);
});

it("ignores a request from before the step", async () => {
  expect(await isSolved([TO_WEB], ["wait 1 s"], ["request.ok is yes"])).toBe(false);
});

it("still reads a workload named request", async () => {
  const setup = ["$ kubectl create deployment request --image=nginx", "wait until request.believed is 1"];
  expect(await isSolved(setup, [TO_WEB], ["request.pod has request-", "request.ok is yes"])).toBe(true);
});
