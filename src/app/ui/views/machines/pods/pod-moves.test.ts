import { expect, it } from "vitest";
import { useCluster, type ClusterState } from "../../../core/scene/cluster-store";
import { isPlayedOn } from "./pod-moves";

const paused = useCluster.getState();
const playing: ClusterState = { ...paused, clock: { ...paused.clock, playing: true } };
const inPast = (isPlaying: boolean): ClusterState => ({
  ...playing,
  looking: { time: 0, done: 0, playing: isPlaying, speed: 1 },
});

it.each([
  ["playback", playing, playing, true],
  ["playback of the past", inPast(true), inPast(true), true],
  ["a step while paused", paused, paused, false],
  ["a seek into the past", playing, inPast(false), false],
  ["a return to the present", inPast(true), playing, false],
  ["a rewind", playing, { ...playing, epoch: 1 }, false],
])("tells whether pods move after %s", (_, before, state, moves) => {
  expect(isPlayedOn(state, before, undefined)).toBe(moves);
});
