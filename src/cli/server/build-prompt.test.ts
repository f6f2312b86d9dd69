import { expect, it, onTestFinished } from "vitest";
import { EMPTY_CONFIG } from "../../cluster/config";
import { runBuildLine } from "./build-prompt";
import { serve } from "./serve";

it("builds an empty cluster from typed lines", async () => {
  const server = await serve({ config: EMPTY_CONFIG, speed: 30, port: 0 }, (error) =>
    expect.unreachable(String(error)),
  );
  onTestFinished(() => server.close());
  const type = async (line: string) => {
    const printed: string[] = [];
    await runBuildLine(server.cluster, line, (text) => printed.push(text));
    return printed.join("\n");
  };
  expect(await type("start nginx")).toContain("not started: master-1/etcd");
  expect(await type("start worker-1/kube-proxy")).toContain("no API server accepted");
  expect(await type("start worker-9/kubelet")).toContain("there is no host");
  expect(await type(" start master-1/etcd\r")).toContain("done: ssh master-1 mv");
  expect(await type("start rest")).not.toContain("error");
  await expect.poll(() => server.cluster.machines.users.outcomes().ok).toBeGreaterThan(0);
});
