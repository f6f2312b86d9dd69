import { expect, it } from "vitest";
import type { BridgeState } from "../../../worker/protocol/protocol";
import { bridgeChanged, DEFAULT_CONFIG, useCluster, workerStarted } from "./cluster-store";

const CONNECTED: BridgeState = { status: "connected", commands: { sh: "", powershell: "" }, active: true };

function stateAfter(reported: BridgeState): BridgeState {
  bridgeChanged(reported);
  return useCluster.getState().bridge;
}

it("marks a bridge that was connected as lost, also in the next worker, until it reconnects", () => {
  expect(stateAfter({ status: "connecting" })).toEqual({ status: "connecting" });
  expect(stateAfter({ status: "locked" })).toEqual({ status: "locked" });
  bridgeChanged(CONNECTED);
  expect(stateAfter({ status: "connecting" })).toEqual({ status: "connecting", isLost: true });
  workerStarted(DEFAULT_CONFIG, false);
  expect(stateAfter({ status: "locked" })).toEqual({ status: "locked", isLost: true });
  expect(stateAfter(CONNECTED)).toEqual(CONNECTED);
});
