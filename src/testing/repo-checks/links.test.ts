/** Checks that the documentation's relative links, anchors and source paths exist, and that the manual stands alone. */
import { existsSync, readdirSync } from "node:fs";
import { posix } from "node:path";
import { marked, type Token } from "marked";
import { describe, expect, it } from "vitest";
import { FILES, pathsIn, textOf } from "./source-files";

const DOCUMENTS = [
  "README.md",
  ".github/CONTRIBUTING.md",
  "e2e/README.md",
  "src/testing/repo-checks/README.md",
  ...FILES.filter((file) => /^docs\/.*\.md$|^src\/(?:.*\/)?README\.md$/.test(file)),
];

/** Each file and folder of the source, with a slash at both ends so that a search matches whole names. */
const SOURCE_PATHS = ["src", ".ci", ".config", ".github", "e2e", "docs", "bin"].flatMap((folder) =>
  pathsIn(folder).map((path) => `/${path}/`),
);

/** A TypeScript file, or any path that starts in one of the repository's folders. */
const SOURCE_PATH = new RegExp(
  `^(?:(?:[\\w.-]+/)*\\w[\\w.-]*\\.tsx?|(?:src|\\.ci|\\.config|e2e|docs|${readdirSync("src").join("|")})/[\\w./-]*)$`,
);

/** A name in capitals stands for any name, as in `app/i18n/CODE/`. */
const PLACEHOLDER = /\/[A-Z]+(?:\/|$)/;

function tokensOf(source: string): Token[] {
  const tokens: Token[] = [];
  void marked.walkTokens(marked.lexer(source), (token) => void tokens.push(token));
  return tokens;
}

/** The anchors that GitHub gives to the headings. A repeated heading gets a number. */
function anchorsOf(source: string): Set<string> {
  const anchors = new Set<string>();
  for (const token of marked.lexer(source)) {
    if (token.type !== "heading") continue;
    const slug = String(token.text)
      .toLowerCase()
      .replaceAll(/\]\([^)]*\)|[^\p{L}\p{N} _-]/gu, "")
      .replaceAll(" ", "-");
    let anchor = slug;
    for (let count = 1; anchors.has(anchor); count++) anchor = `${slug}-${count}`;
    anchors.add(anchor);
  }
  return anchors;
}

function isDeadLink(file: string, source: string, href: string): boolean {
  if (/^[a-z]+:/.test(href)) return false;
  const [path = "", anchor] = decodeURI(href).split("#");
  const target = posix.join(posix.dirname(file), path);
  if (path !== "" && !existsSync(target)) return true;
  return anchor !== undefined && !anchorsOf(path === "" ? source : textOf(target)).has(anchor);
}

/** The docs leave out leading folders and a module's extension, so any path with this ending counts. */
function isDeadPath(file: string, path: string): boolean {
  if (!SOURCE_PATH.test(path) || PLACEHOLDER.test(path)) return false;
  if (existsSync(path) || existsSync(posix.join(posix.dirname(file), path))) return false;
  const ending = `/${path.replace(/\/$/, "")}`;
  return !SOURCE_PATHS.some((known) => known.endsWith(`${ending}/`) || known.endsWith(`${ending}.ts/`));
}

/** @returns the link targets and the paths in backticks that do not exist */
function deadReferences(file: string, source: string): string[] {
  return tokensOf(source).flatMap((token): string[] => {
    if (token.type === "codespan") return isDeadPath(file, token.text) ? [token.text] : [];
    if (token.type !== "link" && token.type !== "image") return [];
    return isDeadLink(file, source, token.href) ? [token.href] : [];
  });
}

it("has no dead link, anchor or source path in the documentation", () => {
  expect(DOCUMENTS).toEqual(expect.arrayContaining(["docs/teaching.md", "src/README.md"]));
  expect(
    DOCUMENTS.flatMap((file) => deadReferences(file, textOf(file)).map((dead) => `${file}: ${dead}`)),
  ).toEqual([]);
});

const FOR_CONTRIBUTORS = new Set(["docs/architecture.md", "docs/contributing.md", "docs/extending.md"]);

it("links from no page for users into the source", () => {
  const pages = DOCUMENTS.filter((file) => /^(?:docs\/|README)/.test(file) && !FOR_CONTRIBUTORS.has(file));
  const links = pages.flatMap((file) =>
    tokensOf(textOf(file)).flatMap((token) => (token.type === "link" ? [`${file}: ${token.href}`] : [])),
  );
  expect(links).toContain("README.md: docs/teaching.md");
  expect(links.filter((link) => /: (?:\.\.\/)?(?:src|e2e)\b/.test(link))).toEqual([]);
});

describe("the check itself", () => {
  it.each([
    ["[a](missing.md)", "missing.md"],
    ["[a](README.md)", "README.md"],
    ["![a](images/missing.png)", "images/missing.png"],
    ["[a](teaching.md#missing)", "teaching.md#missing"],
    ["| a |\n| - |\n| [a](missing.md) |", "missing.md"],
    ["- [two\n  lines][a]\n\n[a]: missing.md", "missing.md"],
    ["# One\n\n[a](#one-1)", "#one-1"],
    ["```sh\n# comment\n```\n\n[a](#comment)", "#comment"],
    ["`src/missing`", "src/missing"],
    ["`kubernetes/kernel/`", "kubernetes/kernel/"],
    ["`missing/cluster.ts`", "missing/cluster.ts"],
    ["`luster.ts`", "luster.ts"],
  ])("rejects %j", (source, dead) => {
    expect(deadReferences("docs/a.md", source)).toEqual([dead]);
  });

  it.each([
    "[a](teaching.md#your-first-class), [b](../src/README.md), [c](../src)",
    "[a](https://example.org/missing.md#missing)",
    "## A pod's `spec`: [größe](teaching.md)\n\n[a](#a-pods-spec-größe)",
    "# One\n\n# One\n\n[a](#one-1)",
    "`[a](missing.md)`\n\n```md\n[a](missing.md)\n```",
    "`src/main.tsx`, `machine/kernel/`, `cluster/cluster`, `cluster.ts`, `.ci/run`",
    "`apps/v1`, `app/i18n/CODE/glossary.ts`, `.test.ts`",
  ])("accepts %j", (source) => {
    expect(deadReferences("docs/a.md", source)).toEqual([]);
  });
});
