// @ts-check
/** Decides which of the page's test files need a process of their own. */
import { readdirSync, readFileSync } from "node:fs";

const FOLDERS = ["src/app/ui", "src/app/i18n", "src/app/class"];
/** Mocked modules, globals and timers would outlive their file in a shared process. */
const CHANGES_PROCESS = /\bvi\.(?:mock|doMock|stubGlobal|stubEnv|useFakeTimers)\(/;

/** @returns {string[]} the test files that can share a process, if each gets fresh copies of the page's modules */
export function sharedPageTests() {
  const root = new URL("..", import.meta.url);
  return FOLDERS.flatMap((folder) =>
    readdirSync(new URL(folder, root), { recursive: true, encoding: "utf8" }).map(
      (name) => `${folder}/${name.replaceAll("\\", "/")}`,
    ),
  ).filter(
    (file) => file.endsWith(".test.ts") && !CHANGES_PROCESS.test(readFileSync(new URL(file, root), "utf8")),
  );
}
