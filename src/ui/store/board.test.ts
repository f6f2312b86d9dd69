import { expect, it } from "vitest";
import { doInLesson, takeLessonDeeds } from "./board";

it("forwards console actions to the lesson once it has registered handlers", () => {
  const done: string[] = [];
  doInLesson("next-step");
  takeLessonDeeds({
    "next-step": () => done.push("next"),
    "show-me": () => done.push("shown"),
    click: () => false,
    close: () => done.push("closed"),
  });
  expect(doInLesson("next-step")).toBe(true);
  doInLesson("show-me");
  expect(done).toEqual(["next", "shown"]);
  expect(doInLesson("click"), "it has nothing to do").toBe(false);
});
