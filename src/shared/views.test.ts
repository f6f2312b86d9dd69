import { expect, it } from "vitest";
import { pathOfView, viewOfPath } from "./views";

it.each(["machines", "objects", "objects/shop", "sequence", "sequence/writes", "sequence/decisions/12"])(
  "writes %s as it was read",
  (path) => expect(pathOfView(viewOfPath(path)!)).toBe(path),
);

it.each(["", "pods", "sequence/all", "constructor"])("knows no view %j", (path) =>
  expect(viewOfPath(path)).toBeUndefined(),
);
