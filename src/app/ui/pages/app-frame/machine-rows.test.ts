import { expect, it } from "vitest";
import { writeSession } from "../../../../cluster/history/saved-session";
import { DEFAULT_CONFIG } from "../../core/scene/cluster-store";
import { machineRows } from "./machine-rows";

const config = { ...DEFAULT_CONFIG, masters: 1, workers: 2 } as const;
const saved = writeSession({ config, lines: [], current: 0 });

it("names the machines of a configuration, a saved session and a reformatted one", () => {
  for (const input of [config, saved, JSON.stringify(JSON.parse(saved), null, 2)])
    expect(machineRows(input)).toEqual([["master-1"], ["worker-1", "worker-2"]]);
});

it("counts the machines that do not fit", () => {
  expect(machineRows({ ...config, workers: 500 })[1]?.slice(-2)).toEqual(["worker-11", "+489"]);
});

it("uses generic labels for a twin's machines", () => {
  expect(machineRows({ ...config, twin: "abc" })).toEqual([["master"], ["worker", "worker"]]);
});

it.each([null, "", "null", "{", '{"config":{"masters":"3","workers":-1}}'])(
  "returns no rows for %j",
  (input) => {
    expect(machineRows(input)).toEqual([]);
  },
);
