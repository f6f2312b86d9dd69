import { expect, it } from "vitest";
import { Cluster } from "../../../cluster/cluster";
import { DEFAULT_CLUSTER } from "../../../cluster/default-cluster";
import { SceneBuilder } from "../../../scene/scene-builder";
import type { FromWorker } from "./protocol";
import { splitIntoChunks, createChunkAssembler } from "./scene-chunks";

const cluster = new Cluster(DEFAULT_CLUSTER);
cluster.boot();
const scene = new SceneBuilder(cluster).snapshot();
const [pod] = Object.values(scene.pods);

const recordingMessage = (count: number): FromWorker => {
  const pods = Object.fromEntries(
    Array.from({ length: count }, (_, at) => [`pod-${at}`, { ...pod!, uid: `pod-${at}` }]),
  );
  return { t: "recording", branch: 1, scene: { ...scene, pods }, moments: [] };
};

it.each([
  [3, 1],
  [1200, 8],
])("round-trips a scene of %i pods through %i messages", (count, messages) => {
  const whole = recordingMessage(count);
  const pieces = splitIntoChunks(whole);
  expect(pieces).toHaveLength(messages);
  const join = createChunkAssembler();
  const joined = pieces.map(join);
  expect(joined.slice(0, -1).every((one) => one === undefined)).toBe(true);
  expect(joined.at(-1)).toEqual(whole);
  // No chunks leak into the next message.
  expect(join(recordingMessage(3))).toEqual(recordingMessage(3));
});

it("passes other messages through", () => {
  const message: FromWorker = { t: "alive" };
  expect(splitIntoChunks(message)).toEqual([message]);
  expect(createChunkAssembler()(message)).toBe(message);
});
