import { expect, it } from "vitest";
import { imageIdsIn, readImages, separateFigures } from "./image-references";

const DATA = "data:image/png;base64,AAAA";

it.each([
  ["![a](a.png)", "a.png"],
  ['![a [b]](./img/A.png "Title")', "img/A.png"],
  ["![a](My diagram (2).png)", "My diagram (2).png"],
  ["![a](<My :).png>)", "My :).png"],
  ["![two\nlines](My%20diagram.png)", "My diagram.png"],
  ["![](..\\..\\img\\100%.png)", "img/100%.png"],
  ["![](file:///C:/img/a\\_b.png)", "img/a_b.png"],
  ["![a][Logo]\n\n[logo]: <gru\u0308n.svg>", "grün.svg"],
  ["```steps\n- same show=text\n  ![a](a.png)\n```", "a.png"],
  ["```say\nHello\n´´´\n![a](a.png)", "a.png"],
])("finds the file of %j, also after rewriting it", (markdown, name) => {
  const { text, images } = readImages(markdown);
  expect(images).toMatchObject([{ name, isRemote: false }]);
  expect(imageIdsIn(text, { [name.toUpperCase()]: "id" })).toEqual({ [name]: "id" });
});

it.each([
  "'''setup\necho '![a](b c)'\n'''",
  "```steps\n- end\n  $ echo '![a](b c)'\n```",
  "- a\n    ```\n    ![a](b c)\n    ```",
  "`![a](a.png)`",
  "\\![a](a.png)",
  "````md\n```\n![a](a.png)\n````",
  "![a](a.png",
  "![a][none]",
])("finds no image in %j", (text) => expect(readImages(text)).toEqual({ text, images: [] }));

it("takes no remote address or inherited member for a file", () => {
  const text = "![](https://example.org/a.png) ![](//example.org/a.png) ![](constructor)";
  expect(readImages(text).images.map(({ isRemote }) => isRemote)).toEqual([true, true, false]);
  expect(imageIdsIn(text, { "example.org/a.png": "id" })).toEqual({});
});

it("names data addresses, and keeps each line's number", () => {
  const { text, images } = readImages(`# A\r\n![a](${DATA})\r\n\r\n![b][1]\r\n[1]: <${DATA}>\r\nEnd`);
  const name = images[0]?.name;
  expect(images).toEqual([2, 4].map((line) => ({ line, name, isRemote: false, data: DATA })));
  expect(text).toBe(`# A\r\n![a](${name})\r\n\r\n![b](${name})\r\n\r\nEnd`);
});

it("joins neighboring images to a figure, apart from the text", () => {
  const found = separateFigures("- one ![](c)\n![](a)\n\n![](b)\nText\n![](none)", (name) => name !== "none");
  expect(found.figures).toEqual([["a", "b"]]);
  expect(found.markdown).toBe("- one ![](c)\n\n\n![](a) ![](b)\n\n\nText\n![](none)");
});

it.each(["![", "![](", "![](<", "`![", '![]( "', "![](a)"])("reads %j in linear time", (unit) => {
  expect(readImages(unit.repeat(30_000)).text).toHaveLength(30_000 * unit.length);
});
