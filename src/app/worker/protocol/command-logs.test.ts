import { expect, it } from "vitest";
import { createLogOmitter, createLogRestorer } from "./command-logs";
import type { FromWorker } from "./protocol";

const message = (t: "snapshot" | "frame", ...codes: number[]) =>
  ({
    t,
    clock: codes.length > 0 ? { outcomes: codes.map((code) => ({ code })) } : {},
  }) as unknown as FromWorker;

it("sends a log once after each change, and restores it in every frame", () => {
  const messages = [
    message("snapshot", 0),
    message("frame", 0),
    message("frame", 0, 1),
    message("frame", 0, 1),
    message("snapshot"),
    message("frame"),
  ];
  const sent = messages.map(createLogOmitter());
  expect(sent.map((one) => "clock" in one && one.clock.outcomes?.length)).toEqual([
    1,
    undefined,
    2,
    undefined,
    undefined,
    undefined,
  ]);
  expect(sent.map(createLogRestorer())).toEqual(messages);
});
