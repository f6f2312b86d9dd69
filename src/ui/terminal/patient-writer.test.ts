import { expect, it } from "vitest";
import { patientWriter } from "./patient-writer";

it("buffers text until the previous write completes", () => {
  const written: unknown[] = [];
  let done: (() => void) | undefined;
  const write = patientWriter({
    write(text, tell) {
      written.push(text);
      done = tell;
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
  const write = patientWriter({
    write(text, tell) {
      written.push(text);
      tell?.();
    },
  });
  write("a");
  write("b");
  expect(written).toEqual(["a", "b"]);
});
