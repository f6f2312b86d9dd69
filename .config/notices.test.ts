import { expect, it } from "vitest";
import { noticesOf, packageOf } from "./notices.mjs";

it.each([
  ["/a/node_modules/react/index.js", "/a/node_modules/react"],
  ["\0/a/node_modules/react/cjs/react.js?commonjs-exports", "/a/node_modules/react"],
  ["/a/node_modules/@radix-ui/react-slot/dist/index.mjs", "/a/node_modules/@radix-ui/react-slot"],
  ["/a/node_modules/b/node_modules/c/c.js", "/a/node_modules/b/node_modules/c"],
  ["/a/src/main.tsx", undefined],
  ["\0virtual:engine", undefined],
])("finds the package of %j", (id, folder) => {
  expect(packageOf(id)).toBe(folder);
});

it("lists each licence once, with all its packages", () => {
  const text = noticesOf([
    ["b 1.0.0", "Licence of two"],
    ["c 1.0.0", "Licence of one"],
    ["a 1.0.0", "Licence of two"],
    ["a 1.0.0", "Licence of two"],
  ]);
  expect(text).toContain("a 1.0.0\nb 1.0.0\n\nLicence of two\n");
  expect(text.match(/Licence/g)).toHaveLength(2);
});
