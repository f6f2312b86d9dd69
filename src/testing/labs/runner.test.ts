import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { rejection, type RunOutcome, type RunRequest, type TaskResult } from "../../app/labs/results";
import { runTest } from "../../app/labs/run-test";
import { testSubmission } from "../../app/labs/test-submission";
import { solutionOf, type Lab } from "../../app/lessons/format/lab";
import { labFrom, messageOf } from "./lab-suite";
import { object, yaml } from "./submission-fixtures";

const [, MANUAL = ""] =
  /^````markdown\n(.*?)^````$/ms.exec(readFileSync("docs/writing-labs.md", "utf8")) ?? [];
const example = labFrom(MANUAL);
const CACHE = solutionOf(example)[0]?.text ?? "";

/** The example, with other tests for its task. */
const withTests = (...tests: string[][]): Lab =>
  labFrom(
    MANUAL.replace(/```test\n.*?```\n/s, () =>
      tests.map((rows) => `\`\`\`test\n${rows.join("\n")}\n\`\`\`\n`).join(""),
    ),
  );

const messageFor = (...rows: string[]): Promise<string> => messageOf(withTests(rows), "run", CACHE);
const CONNECT = "send a request from pod client to tcp://cache:6379";

describe("the manual's example", () => {
  it("passes its solution", async () => {
    expect(await messageOf(example, "run", CACHE)).toBe("");
  });

  it("names the cause of a failed request", async () => {
    expect(await messageOf(example, "run", CACHE.replace("port: 6379", "port: 80"))).toMatch(
      /^Expected: A pod can connect\. Observed: The request .* Cause: Service cache has no port 6379/,
    );
  });

  it("keeps a student's text in a label as it is", async () => {
    const rows = [
      "let text be kubectl exec client -- echo '**a** [b](c)'",
      "- It has `{text}` `cache.ready is 9`",
    ];
    expect(await messageFor(...rows)).toContain("Expected: It has **a** [b](c).");
  });

  it("quotes a program's output without kubectl's last line", async () => {
    const row = "- It works `kubectl exec client -- sh -c 'echo broken; exit 1' is fine`";
    expect(await messageFor(row)).toBe("Expected: It works. Observed: The test's command failed: broken.");
  });

  it("names a pod's problem, with a capital, only if the test concerns that pod", async () => {
    const start = ["$ kubectl run other --image=ngnix:1.27", "wait 30 s"];
    expect(await messageFor(...start, "- Two run `cache.ready is 2`")).toContain(
      "Cause: Pod other cannot pull",
    );
    const other =
      "{ apiVersion: v1, kind: Pod, metadata: { name: other }, spec: { containers: [{ name: a, image: ngnix }] } }";
    const lab = withTests(["- Two run `cache.ready is 2`"]);
    expect(await messageOf(lab, "run", `${CACHE}\n---\n${other}`)).not.toContain("Cause");
  });

  it("fails with a move that fails", async () => {
    const renamed = CACHE.replace("{ name: cache }", "{ name: redis }");
    expect(await messageOf(example, "run", renamed)).toContain('no workload "cache" has a pod to delete');
  });
});

describe("the timing of expectations", () => {
  it("counts a deadline from the last action, and not from a wait", async () => {
    const rows = ["scale cache to 0", "wait 20 s", "- It returns `within 30 s cache.ready is 1`"];
    expect(await messageFor(...rows)).toContain("After 30 s: ");
  });

  it("fails a deadline that has passed before the test looks", async () => {
    const rows = ["scale cache to 2", "wait 60 s", "- It grows `within 1 s cache.ready is 2`"];
    expect(await messageFor(...rows)).toContain("Expected: It grows");
  });

  it("retries a request until it succeeds", async () => {
    const rows = ["scale cache to 0", "wait 40 s", "scale cache to 1", CONNECT];
    expect(
      await messageFor(...rows, "- Not yet `request.ok is no`", "- Soon `within 30 s request.ok is yes`"),
    ).toBe("");
  });

  it("repeats a request throughout a `for`", async () => {
    const lasting = [CONNECT, "- It keeps connecting `for 20 s request.ok is yes`"];
    expect(await messageFor(...lasting)).toBe("");
    expect(await messageFor("scale cache to 0", ...lasting)).toContain("Expected: It keeps connecting");
  });

  it("sees a violation of `always` that ends within a command", async () => {
    const rows = [
      "- It stays ready `always cache.ready is 1`",
      "$ kubectl scale deploy cache --replicas=0; sleep 40; kubectl scale deploy cache --replicas=1; sleep 40",
      "- It is ready `cache.ready is 1`",
    ];
    expect(await messageFor(...rows)).toContain("Expected: It stays ready");
  });

  it("runs the command of an `always` during another command", async () => {
    const stays = "- It stays `always kubectl get service cache -o name is service/cache`";
    expect(await messageFor(stays, "$ sleep 5")).toBe("");
    expect(await messageFor(stays, "$ kubectl delete service cache; sleep 5")).toContain("NotFound");
  });

  it("ends a `for` after its duration", async () => {
    expect(await messageFor("- It stays `for 5 s cache.wanted is 1`", "scale cache to 0", "wait 5 s")).toBe(
      "",
    );
  });

  it("compares a command's output, before and after the files", async () => {
    const count = "kubectl get services -o name | wc -l";
    const rows = [`let count be ${count}`, "apply files", `- No Service is added \`${count} is {count}\``];
    expect(await messageFor(...rows)).toContain("The test got: 2");
  });

  it("puts the value of a `let` into a label", async () => {
    const rows = ["let count be cache.ready", "- More than {count} run `cache.ready more than {count}`"];
    expect(await messageFor(...rows)).toContain("Expected: More than 1 run");
  });

  it("fails a `for` whose client disappears", async () => {
    const rows = ["$ (sleep 5; kubectl delete pod client --force) &", CONNECT];
    expect(await messageFor(...rows, "- It stays `for 30 s request.ok is yes`")).toContain(
      "from default/client",
    );
  });

  it("compares the output yes as text", async () => {
    expect(await messageFor("- It may `kubectl auth can-i get pods is yes`")).toBe("");
  });

  it("repeats the request of a command with its options", async () => {
    const start = "$ kubectl run web --image=traefik/whoami --port=80 --expose";
    const rows = [start, "wait 20 s", "$ kubectl exec client -- wget -qO- --header='Host: shop' http://web/"];
    expect(await messageFor(...rows, "- It has the host `for 3 s request.body has Host: shop`")).toBe("");
  });

  it("counts from the files in a `wait until`", async () => {
    const rows = [
      "delete all pods of cache",
      "wait until cache.newReady is 1",
      "- One is new `cache.new is 1`",
    ];
    expect(await messageFor(...rows)).toBe("");
  });

  it("fails only its own task if an `always` fails while the files are applied", async () => {
    const lab = withTests([
      "- No s0 `always service s0.there is no`",
      "apply files",
      "- A `cache.ready is 1`",
    ]);
    const services = Array.from({ length: 60 }, (_, i) =>
      object("v1", "Service", `s${i}`, { spec: { ports: [{ port: 80 }] } }),
    );
    expect(await messageOf(lab, "run", yaml(...services))).toContain("Expected: No s0");
  });

  it("says that a value is missing, rather than that it differs from another missing one", async () => {
    expect(await messageFor("- It stays `cache.memoryLimit is before`")).not.toContain("must be not set");
  });

  it("blames the lab for a setup that fails, and names its line", async () => {
    const lab = labFrom(MANUAL.replace("$ kubectl run", "wait 1 s\n\n$ kubectl rnu"));
    expect(await messageOf(lab, "run", CACHE)).toMatch(/^The lab's setup failed.* Line 12: /);
  });
});

describe("testSubmission", () => {
  const READY = "- It runs `cache.ready is 1`";
  const { tasks, ...rest } = withTests(["for each worker", READY], ["for each pair of workers", READY]);
  const lab: Lab = {
    ...rest,
    cluster: { ...rest.cluster, workers: 3 },
    tasks: tasks.flatMap((task) => [task, { ...task, id: "other" }]),
  };
  const FAILED: RunOutcome = {
    failure: {
      kind: "move",
      step: 1,
      failure: { index: 0, kind: "nameless", name: "a" },
      cause: { problems: [] },
    },
    session: "{}",
  };
  const failOnSecondWorker = ({ names }: RunRequest): Promise<RunOutcome> =>
    Promise.resolve(names["worker"] === "worker-2" ? FAILED : { failure: undefined });

  it("repeats a test for each worker, and for each pair", async () => {
    const [result] = await testSubmission(lab, [], { execute: failOnSecondWorker, concurrency: 3 });
    expect(result?.passed).toBe(false);
    expect(
      result?.runs.map(({ names, failure }) => Object.values(names).join("+") + (failure ? "!" : "")),
    ).toEqual([
      ...["worker-1", "worker-2!", "worker-3"],
      ...["worker-1+worker-2", "worker-1+worker-3", "worker-2+worker-3"],
    ]);
  });

  it("keeps neither later runs nor sessions for a table", async () => {
    const [result] = await testSubmission(lab, [], { execute: failOnSecondWorker, isBrief: true });
    expect(result?.runs.map(({ session }) => session)).toEqual([undefined, undefined]);
  });

  it("fails every task, also one that has passed, if a later run rejects the files", async () => {
    const reported: TaskResult[] = [];
    let count = 0;
    const execute = (): Promise<RunOutcome> =>
      Promise.resolve(++count > 6 ? rejection({ type: "timeout", seconds: 1 }) : { failure: undefined });
    await testSubmission(lab, [], { execute, onTask: (result) => reported.push(result) });
    expect(reported.map(({ id, passed }) => `${id} ${passed}`)).toEqual([
      "run true",
      "run false",
      "other false",
    ]);
    expect(count).toBe(7);
  });

  it.each([
    [true, 1],
    [true, 4],
    [false, 1],
    [false, 4],
  ])(
    "ignores a rejection after a task's first failure (brief: %s, at a time: %i)",
    async (isBrief, concurrency) => {
      const outcomes = new Map([
        ["worker-1", FAILED],
        ["worker-2", rejection({ type: "too-much-work" })],
      ]);
      const execute = async ({ names }: RunRequest): Promise<RunOutcome> => {
        if (names["worker"] === "worker-1") await new Promise((resolve) => setTimeout(resolve));
        return outcomes.get(String(names["worker"])) ?? { failure: undefined };
      };
      const two = { ...lab, tasks: lab.tasks.map((task, i) => ({ ...task, tests: task.tests.slice(i) })) };
      const results = await testSubmission(two, [], { execute, isBrief, concurrency });
      expect(results.map(({ passed }) => passed)).toEqual([false, true]);
    },
  );

  it("refuses a folder over 256 KiB of UTF-8 without a run", async () => {
    const files = [{ name: "a.yaml", text: `# ${"ä".repeat(128 * 1024)}` }];
    const [result] = await testSubmission(example, files, { execute: runTest });
    expect(result?.runs[0]?.failure).toMatchObject({ problem: { type: "too-large" } });
  });
});
