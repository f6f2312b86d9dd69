import { expect, it } from "vitest";
import { MemoryLog } from "../../class/kept-log";
import type { ClassLogs } from "../../class/log";
import type { ClassOffer } from "../../class/offer";
import { keepSeat } from "./seat";

it("opens new logs if the server has another class after a reconnect", async () => {
  const said: string[] = [];
  let room = "one";
  let tell = (_connected: boolean): void => {};
  const ask = async (): Promise<ClassOffer> => ({
    role: "student",
    address: "http://127.0.0.1",
    nats: { room, user: "student", password: "" },
  });
  const enter = ({ nats }: ClassOffer): ClassLogs => {
    said.push(`opens ${nats?.room}`);
    return {
      class: new MemoryLog(),
      students: new MemoryLog(),
      desk: new MemoryLog(),
      onConnected(heard) {
        tell = heard;
        heard(true);
        return () => {};
      },
      close: () => void said.push(`closes ${nats?.room}`),
    };
  };
  const reconnect = async (): Promise<void> => {
    tell(false);
    tell(true);
    await new Promise((resolve) => setTimeout(resolve));
  };
  void keepSeat(ask, enter);
  await expect.poll(() => said).toEqual(["opens one"]);
  await reconnect();
  expect(said).toEqual(["opens one"]);
  room = "two";
  await reconnect();
  expect(said).toEqual(["opens one", "closes one", "opens two"]);
});
