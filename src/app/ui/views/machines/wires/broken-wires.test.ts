import { expect, it } from "vitest";
import type { Problem } from "../../../../../scene/model/problems";
import { testStageGeometry } from "../testing/stage-geometry";
import { controlWires } from "./wire-paths";
import { isBrokenLink, isWireBroken } from "./broken-wires";

const IGNORED: Problem = {
  key: "no-controller",
  values: { kind: "Ingress", name: "front", cause: "no-class", target: "" },
  severity: "error",
  subject: { kind: "service", id: "Ingress/a/front" },
  link: { from: "Ingress/a/front" },
};

it.each([
  ["users", "Ingress/a/front", true],
  ["Ingress/a/front", "a/web", true],
  ["users", "a/web", false],
])(
  "draws the line from %s to %s beside an Ingress without a controller as broken: %s",
  (source, target, expected) => {
    expect(
      isBrokenLink({ id: target, kind: "users", source, target, points: [] }, [IGNORED], { pods: {} }),
    ).toBe(expected);
  },
);

it.each([
  [["master-2"], ["rail of master-2"]],
  [["master-1"], ["rail of master-1", "rail to master-2"]],
  [
    ["master-1", "master-2"],
    ["rail of master-1", "rail of master-2", "rail to master-2", "rail of master-3", "rail to master-3"],
  ],
])("with %j off, breaks only the pieces of etcd's wire that no two members use", (off, broken) => {
  const hosts = Object.fromEntries(off.map((id) => [id, { powered: false }]));
  const scene = { hosts, links: {}, traffic: {} } as never;
  const rails = controlWires(testStageGeometry()).filter(({ kind }) => kind === "rail");
  expect(rails.filter((wire) => isWireBroken(wire, scene)).map(({ id }) => id)).toEqual(broken);
});
