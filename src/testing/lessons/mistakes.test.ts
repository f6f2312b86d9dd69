/** Tests mistake detection on a running cluster, with lessons that do not declare the mistakes. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import type { PodView } from "../../scene/model/pods";
import type { Scene } from "../../scene/model/scene";
import type { Lesson } from "../../app/lessons/format/lesson";
import { readLesson } from "../../app/lessons/format/read-lesson";
import type { LearnerMistake } from "../../app/lessons/judge/mistakes";
import { Student } from "./student";

const ONE = "01-want-three-have-three";
const THREE = "03-who-told-whom";

function lessonIn(text: string): Lesson {
  const reading = readLesson(text);
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return reading.lesson;
}

const fileOf = (id: string): string => readFileSync(`src/app/lessons/${id}.md`, "utf8");

/** Returns the mistake detected after typing these lines in the first step. */
function mistakeAfter(
  text: string,
  lines: (scene: Scene) => readonly string[],
): Promise<LearnerMistake | undefined> {
  const lesson = lessonIn(text);
  return new Student(lesson).makeMistake(lesson.steps[0]!, lines);
}

const podOf = (name: string, { pods }: Scene): PodView =>
  Object.values(pods).find((pod) => pod.name.startsWith(`${name}-`))!;

const CASES: readonly (readonly [string, string, (scene: Scene) => readonly string[], object | undefined])[] =
  [
    [
      "a nonexistent image",
      THREE,
      () => ["kubectl create deployment hello --image=ngnix"],
      { key: "image", is: "ngnix", wanted: "nginx" },
    ],
    [
      "a misspelled name",
      THREE,
      () => ["kubectl create deployment helo --image=nginx"],
      { key: "name", is: "helo", wanted: "hello" },
    ],
    [
      "the wrong namespace",
      THREE,
      () => ["kubectl create ns shop", "kubectl create deployment hello --image=nginx -n shop"],
      { key: "namespace", name: "hello", is: "shop", wanted: "default" },
    ],
    [
      "the wrong pod",
      ONE,
      (scene) => [`kubectl delete pod ${podOf("coredns", scene).name} -n kube-system`],
      { key: "other", is: "coredns", wanted: "web" },
    ],
    [
      "a pod that is in another namespace",
      ONE,
      (scene) => [`kubectl delete pod ${podOf("coredns", scene).name}`],
      { key: "namespace", is: "kube-system", wanted: "" },
    ],
    [
      "a pod's shortened display name",
      ONE,
      (scene) => [`kubectl delete pod ${podOf("web", scene).shortName}`],
      { key: "short" },
    ],
    ["a correct command", ONE, (scene) => [`kubectl delete pod ${podOf("web", scene).name}`], undefined],
  ];

it.each(CASES)("gives the expected feedback for %s", async (_, id, lines, expected) => {
  const detected = await mistakeAfter(fileOf(id), lines);
  if (expected === undefined) expect(detected).toBeUndefined();
  else expect(detected).toMatchObject(expected);
});

it.each([
  "k delete pod NAME -n kube-system",
  "kubectl -n kube-system delete po/NAME",
  "kubectl delete pods --namespace=kube-system -l k8s-app=kube-dns",
  "echo NAME | xargs kubectl delete pod --wait=false -n kube-system",
])("names the wrong pod after `%s`", async (line) => {
  const detected = await mistakeAfter(fileOf(ONE), (scene) => [
    line.replace("NAME", podOf("coredns", scene).name),
  ]);
  expect(detected).toMatchObject({ key: "other", is: "coredns", wanted: "web" });
});

it("reads the solution's command in another spelling", async () => {
  const text = fileOf(ONE).replace("$ kubectl delete pod {pod}", "$ k -n default delete po/{pod}");
  const detected = await mistakeAfter(text, () => ["kubectl delete pods -n kube-system -l k8s-app=kube-dns"]);
  expect(detected).toMatchObject({ key: "other", wanted: "web" });
});

it("sees no mistake in a dry run", async () => {
  const line = "kubectl delete pods -n kube-system -l k8s-app=kube-dns --dry-run=server";
  expect(await mistakeAfter(fileOf(ONE), () => [line])).toBeUndefined();
});

it.each([
  "k -n default scale --replicas 2 deploy/web",
  `kubectl patch deploy web -p '{"spec":{"replicas":2}}'`,
])("finds the command to undo after `%s`", async (line) => {
  const detected = await mistakeAfter(fileOf("42-masters-and-workers"), () => [line]);
  expect(detected).toMatchObject({ key: "direction", is: 2, cause: { deed: { values: { line } } } });
});

it("reports a mistake declared by the author", async () => {
  const block = "```mistake\n- Four are too many. `web.wanted more than 3`\n```\n\n```do";
  const text = fileOf(ONE).replace("```do", block);
  const detected = await mistakeAfter(text, () => ["kubectl scale deployment web --replicas=4"]);
  expect(detected).toEqual({ key: "foreseen", text: "Four are too many." });
});
