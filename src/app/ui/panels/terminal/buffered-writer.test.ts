import { expect, it } from "vitest";
import { createBufferedWriter } from "./buffered-writer";

it("buffers text until the previous write completes", () => {
  const written: unknown[] = [];
  let done: (() => void) | undefined;
  const write = createBufferedWriter({
    write(text, callback) {
      written.push(text);
      done = callback;
    },
  });
  write("a");
  write("b");
  write("c");
  expect(written).toEqual(["a"]);
  done?.();
  expect(written).toEqual(["a", "bc"]);
  done?.();
  write("d");
  expect(written).toEqual(["a", "bc", "d"]);
});

it("writes each chunk once if writes complete synchronously", () => {
  const written: unknown[] = [];
  const write = createBufferedWriter({
    write(text, callback) {
      written.push(text);
      callback?.();
    },
  });
  write("a");
  write("b");
  expect(written).toEqual(["a", "b"]);
});
