import { expect, it, onTestFinished, vi } from "vitest";
import { MemoryLog } from "../../../class/memory-log";
import type { ClassLogs } from "../../../class/log";
import type { ClassOffer } from "../../../../shared/contracts/class-offer";
import { stayConnected } from "./reconnect";

it("opens new logs if the server has another class after a reconnect", async () => {
  const events: string[] = [];
  let room = "one";
  let notify = (_connected: boolean): void => {};
  const fetchOffer = async (): Promise<ClassOffer> => ({
    role: "student",
    address: "http://127.0.0.1",
    code: "",
    token: "",
    nats: { room, inbox: "" },
  });
  const enter = ({ nats }: ClassOffer): ClassLogs => {
    events.push(`opens ${nats?.room}`);
    return {
      class: new MemoryLog(),
      students: new MemoryLog(),
      desk: new MemoryLog(),
      onConnected(listener) {
        notify = listener;
        listener(true);
        return () => {};
      },
      close: () => void events.push(`closes ${nats?.room}`),
    };
  };
  const reconnect = async (): Promise<void> => {
    notify(false);
    notify(true);
    await new Promise((resolve) => setTimeout(resolve));
  };
  void stayConnected(fetchOffer, enter);
  await expect.poll(() => events).toEqual(["opens one"]);
  await reconnect();
  expect(events).toEqual(["opens one"]);
  room = "two";
  await reconnect();
  expect(events).toEqual(["opens one", "closes one", "opens two"]);
});

it("requests the offer again while the connection stays lost, as it does after a change of the key", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const tokens = ["old", "new"];
  const entered: string[] = [];
  void stayConnected(
    async () => ({ role: "student", address: "", code: "", token: tokens.shift() ?? "new" }),
    ({ token }) => {
      entered.push(token);
      return {
        class: new MemoryLog(),
        students: new MemoryLog(),
        desk: new MemoryLog(),
        onConnected(listener) {
          listener(false);
          return () => {};
        },
        close: () => {},
      };
    },
  );
  await vi.advanceTimersByTimeAsync(10_000);
  expect(entered).toEqual(["old", "new"]);
});
