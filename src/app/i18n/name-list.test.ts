import { expect, it } from "vitest";
import { nameList } from "./name-list";

it.each([
  [["worker-10", "worker-2", "master-3"], "master-3, worker-2 and worker-10"],
  [["ip-10-0-12-1", "ip-10-0-9-20", "ip-10-0-9-3"], "ip-10-0-9-3, ip-10-0-9-20 and ip-10-0-12-1"],
  [["web2", "web-a", "web"], "web, web-a and web2"],
])("sorts the numbers in %j by value", (names, sentence) => {
  expect(nameList("and")(names, "nodes")).toBe(sentence);
});
