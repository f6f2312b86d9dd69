import { expect, it } from "vitest";
import { MAX_FILES } from "../../cluster/pod-records/file-logs";
import { sharedClaim, StorageWorld } from "../../testing/harness/loops/storage";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { podDetailOf } from "./pod-detail";
import type { FilePlace } from "./types";

const [CLAIM = {}] = sharedClaim();
const POD = {
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "p" },
  spec: {
    terminationGracePeriodSeconds: 1,
    containers: [
      {
        name: "app",
        image: "busybox",
        command: ["sleep", "infinity"],
        volumeMounts: [
          { name: "cache", mountPath: "/cache" },
          { name: "data", mountPath: "/data" },
          { name: "node", mountPath: "/node" },
        ],
      },
      { name: "reader", image: "nginx", volumeMounts: [{ name: "cache", mountPath: "/in", readOnly: true }] },
    ],
    volumes: [
      { name: "cache", emptyDir: {} },
      { name: "data", persistentVolumeClaim: { claimName: "files" } },
      { name: "node", hostPath: { path: "/tmp" } },
    ],
  },
};

it("lists the files that each place has at a time, through moves, a restart and a new pod", () => {
  const world = new StorageWorld([CLAIM, POD]);
  const exec = (script: string): void => {
    new PageTerminal(world.cluster, "exec").type(`kubectl exec p -c app -- sh -c '${script}'`).finish(30);
    world.play(1);
  };
  const places = (at?: number, container = 0): readonly FilePlace[] =>
    podDetailOf(world.cluster, { namespace: "default", name: "p", at })!.containers[container]!.filePlaces;
  const files = (at?: number): string[] => places(at).map((one) => [one.path, ...one.files].join(" "));
  world.play(30);
  const atStart = world.now;
  world.play(1);

  exec("echo 1 > /tmp/a; mkdir /cache/d; echo 2 > /cache/d/b; touch /data/c /data/x; rm /data/x");
  expect(files()).toEqual(["/ /tmp/a", "/cache d/b", "/data c"]);
  expect(places(undefined, 1).at(-1)).toMatchObject({ path: "/in", volume: "cache", files: ["d/b"] });
  exec("mv /cache/d /cache/e; mv /data/c /data/f");
  const beforeCrash = world.now;
  world.play(1);
  world.do({ type: "crash-container", namespace: "default", pod: "p", container: "app" });
  world.play(5);
  expect(files()).toEqual(["/", "/cache e/b", "/data f"]);
  expect(files(beforeCrash)).toEqual(["/ /tmp/a", "/cache e/b", "/data f"]);
  expect(files(atStart)).toEqual(["/", "/cache", "/data"]);

  world.play(10, "get pod p -o yaml > p.yaml", "delete pod p");
  expect(files()).toEqual(["/data f"]);
  world.play(40, "create -f p.yaml");
  const { createdAt } = podDetailOf(world.cluster, { namespace: "default", name: "p" })!;
  expect(files(createdAt)).toEqual(["/data f"]);
  expect(files()).toEqual(["/", "/cache", "/data f"]);
  exec(`for i in $(seq ${MAX_FILES + 5}); do touch /cache/$i; done`);
  expect(places()[1]).toMatchObject({ hasMore: true, files: { length: MAX_FILES } });
  world.play(10, "delete pod p", "delete pvc files");
  expect(files()).toEqual([]);
});
