import { parseSync } from "vite";
import { describe, expect, it } from "vitest";
import { KUBERNETES_VERSION, minorOf } from "../sim/api/version";
import { FILES, isProduct, placeOf, textOf, walk } from "./code";

const RELEASE = minorOf(KUBERNETES_VERSION);
/** The whole version, or the release in what a client calls itself. Other programs may have the same release. */
const STATED = new RegExp(
  `(?:^|[^\\d.])v?${KUBERNETES_VERSION.slice(1).replaceAll(".", "\\.")}(?!\\d)|kube[\\w-]*/v?${RELEASE}`,
);

/** Where product code has the version as a text of its own. */
function literals(file: string, source: string): string[] {
  if (!source.includes(RELEASE)) return [];
  const found: string[] = [];
  walk(parseSync(file, source).program, (node) => {
    const { value } = node;
    const text = node.type === "TemplateElement" ? (value as { raw: string }).raw : value;
    if (typeof text === "string" && STATED.test(text)) found.push(placeOf(file, source, node.start));
  });
  return found;
}

/** What comments, pages and texts say of the simulated release, where it is another one. */
function outdated(file: string, source: string): string[] {
  return [...source.matchAll(/\b(?:Kubernetes|kubectl) v(1\.\d+)/g)]
    .filter(([, release]) => release !== RELEASE)
    .map(({ index }) => placeOf(file, source, index));
}

describe("the version of Kubernetes", () => {
  it("stands in sim/api/version.ts alone: components ask versionOf(process)", () => {
    const code = FILES.filter(
      (file) => isProduct(file) && !/^src\/(?:sim\/api\/version|ui\/i18n\/)/.test(file),
    );
    expect(code.flatMap((file) => literals(file, textOf(file)))).toEqual([]);
  });

  it("is what comments, pages and the product's Help say", () => {
    const said = FILES.filter(
      (file) => !/^src\/(?:exercises|world\/[^/]+\/(?:sites|exercises))\//.test(file),
    );
    expect(["README.md", ...said].flatMap((file) => outdated(file, textOf(file)))).toEqual([]);
  });

  it("is found wherever it is written", () => {
    const whole = KUBERNETES_VERSION;
    for (const text of [`"Version: ${whole}"`, `"${whole.slice(1)}"`, `\`kube-probe/${RELEASE} \${1}\``])
      expect(literals("a.ts", `const a = ${text};`), text).toHaveLength(1);
    for (const text of [`"${whole}0"`, `"busybox:${RELEASE}"`, RELEASE, `1 // ${whole}\n`])
      expect(literals("a.ts", `const a = ${text};`), text).toEqual([]);
    expect(outdated("a.md", "As Kubernetes v1.2 does")).toHaveLength(1);
  });
});
