import { expect, it } from "vitest";
import { resolveViewportCss } from "./viewport-css";

const viewport = {
  innerWidth: 1000,
  innerHeight: 500,
  matchMedia: (query: string) => ({ matches: query.trim() === "(width<1200px)" }),
};

it.each([
  ["a{font-size:clamp(14px,min(1.5vw,2vh),28px)}", "a{font-size:clamp(14px,min(15px,10px),28px)}"],
  ["a{height:100dvh;margin:-.5vmax 10vmin}", "a{height:500px;margin:-5px 50px}"],
  ["a{--half:calc(100vw/2 - 2*1vh)}", "a{--half:calc(1000px/2 - 2*5px)}"],
  [".h-\\[min\\(80vh\\)\\]{height:min(80vh)}", ".h-\\[min\\(80vh\\)\\]{height:min(400px)}"],
  ["@media (width<1200px){a{top:0}}", "@media all{a{top:0}}"],
  ["a{top:0;@media print{top:1vh}}", "a{top:0;@media not all{top:5px}}"],
  ["@container (width<20em){a{width:50cqw}}", "@container (width<20em){a{width:50cqw}}"],
  ["a{src:url(data:font/woff2;base64,d0+1vw/9vh+)}", "a{src:url(data:font/woff2;base64,d0+1vw/9vh+)}"],
])("resolves %s", (css, resolved) => {
  expect(resolveViewportCss(css, viewport)).toBe(resolved);
});
