import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { LinkBase, Markdown } from "./markdown";

const htmlOf = (text: string, base?: string) =>
  renderToStaticMarkup(createElement(LinkBase, { value: base }, createElement(Markdown, { text })));

test.each([
  ["<!-- note --> A **sentence**", "<p>A <strong>sentence</strong></p>"],
  ["<!-- one -->\n\nText <!-- two -->", "<p>Text </p>"],
  ["Use ~~Docker~~ containerd", "<p>Use <del>Docker</del> containerd</p>"],
  ["- [x] done\n- [ ] open", "<ul><li>☑ done</li><li>☐ open</li></ul>"],
  ["***", "<hr/>"],
  ["3. third", '<ol start="3"><li>third</li></ol>'],
  ["<b>text</b>", "<p>&lt;b&gt;text&lt;/b&gt;</p>"],
])("renders %j", (markdown, html) => expect(htmlOf(markdown)).toBe(html));

test("resolves a link to a lesson against the hosted copy, if that is a web address", () => {
  expect(htmlOf("[a](./?lesson=x)")).toContain('href="?lesson=x"');
  expect(htmlOf("[a](./?lab=x)", "https://example.org/kubarium.html")).toContain("/kubarium.html?lab=x");
  expect(htmlOf("[a](./?lesson=x)", "https://example.org/k/")).toContain(
    'href="https://example.org/k/?lesson=x"',
  );
  expect(htmlOf("[a](./?lesson=x)", "file:///k/")).toBe("<p>a</p>");
});

test("aligns the cells of a table as its delimiter row says", () => {
  expect(htmlOf("| a | b | c |\n| - | :-: | -: |\n| 1 | 2 | 3 |").match(/<t[hd]\b[^>]*>/g)).toEqual(
    ["th", "td"].flatMap((tag) => [
      `<${tag}>`,
      `<${tag} style="text-align:center">`,
      `<${tag} style="text-align:right">`,
    ]),
  );
});
