import { expect, it } from "vitest";
import { isLesson, sessionIn } from "./file-types";

const SESSION = '{"format": "kubarium session", "version": 2}';

it.each([
  SESSION,
  `// exported 2021-09-14\n${SESSION}`,
  `# mine\r\n/* two\nlines */ ${SESSION}`,
  `\`\`\`json\n${SESSION}\n\`\`\`\n`,
])("finds the session in %j", (content) => {
  expect(sessionIn(content)).toBe(SESSION);
});

it.each(['{"apiVersion": "v1", "kind": "Pod"}', '// settings\n{"format": 1}', `Notes\n${SESSION}`])(
  "finds no session in %j",
  (content) => expect(sessionIn(content)).toBeUndefined(),
);

it("detects a lesson with capitalized fields, but not a manifest", () => {
  expect(isLesson("---\nFormat: 1\nTitle: My lesson\n---\nLook.")).toBe(true);
  expect(isLesson("---\nformat: 1\nkind: lab\n---\n```file a.yaml\napiVersion: v1\nkind: Pod")).toBe(true);
  expect(isLesson("---\napiVersion: v1\nkind: ConfigMap\ndata:\n  Title: a")).toBe(false);
});
