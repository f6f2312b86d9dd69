import { expect, it } from "vitest";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { Cluster } from "../cluster";
import { DEFAULT_CONFIG } from "../config";

const cluster = new Cluster({ ...DEFAULT_CONFIG, masters: 1, workers: 1, workload: "none", traffic: 0 });
cluster.boot();
let sessions = 0;

function outputOf(line: string): string | undefined {
  const typed = new PageTerminal(cluster, `${++sessions}`).type(line);
  return typed.finish(30) ? typed.out : undefined;
}

it.each([
  "while true; do sleep 1; done & kill -STOP %1; kill -9 %1; wait",
  "sleep 5 & kill -STOP %1; fg",
  "sleep 5 & kill -STOP %1; bg; wait",
  "sleep 100 & kill -STOP %1; kill %1; wait",
])("does not hang on a stopped job: %s", (line) => expect(outputOf(`${line}; echo over`)).toMatch(/over\n$/));

it("keeps a file's content when dd appends to it block by block", () => {
  expect(outputOf("echo a > f; echo b | dd of=f oflag=append,sync conv=notrunc; cat f")).toBe("a\nb\n");
});
