import { expect, it } from "vitest";
import { runLessonAction, registerLessonActions } from "./board";

it("forwards console actions to the lesson once it has registered handlers", () => {
  const done: string[] = [];
  runLessonAction("next-step");
  registerLessonActions({
    "next-step": () => done.push("next"),
    "show-me": () => done.push("shown"),
  });
  runLessonAction("next-step");
  runLessonAction("show-me");
  expect(done).toEqual(["next", "shown"]);
});
