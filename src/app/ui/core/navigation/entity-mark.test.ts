import { expect, it } from "vitest";
import { ENTITY_KINDS, entityMark, entityOfMark, type EntityKind } from "./entity-mark";

it.each(Object.keys(ENTITY_KINDS) as EntityKind[])("round-trips the mark of a %s", (kind) => {
  expect(entityOfMark(entityMark(kind, "a:b/c"))).toEqual({ kind, id: "a:b/c" });
});

it.each(["", "pod", "pod:", ":x", "toString:x", "planet:x"])("rejects %j as a mark", (mark) => {
  expect(entityOfMark(mark)).toBeUndefined();
});
