import { expect, it } from "vitest";
import { runLessonAction, registerLessonActions } from "./board";

it("forwards console actions to the lesson once it has registered handlers", () => {
  const done: string[] = [];
  runLessonAction("next-step");
  registerLessonActions({
    "next-step": () => done.push("next"),
    "show-me": () => done.push("shown"),
    click: () => false,
  });
  expect(runLessonAction("next-step")).toBe(true);
  runLessonAction("show-me");
  expect(done).toEqual(["next", "shown"]);
  expect(runLessonAction("click"), "it has nothing to do").toBe(false);
});
