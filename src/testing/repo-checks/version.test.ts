import { parseSync } from "vite";
import { describe, expect, it } from "vitest";
import { KUBERNETES_VERSION, minorOf } from "../../shared/kubernetes/version";
import { FILES, isProduct, placeOf, textOf, walk } from "./source-files";

const RELEASE = minorOf(KUBERNETES_VERSION);
/** Matches the full version, or the minor release in a user agent. Other programs may share the release number. */
const VERSION_PATTERN = new RegExp(
  `(?:^|[^\\d.])v?${KUBERNETES_VERSION.slice(1).replaceAll(".", "\\.")}(?!\\d)|kube[\\w-]*/v?${RELEASE}`,
);

/** Finds string literals that hard-code the version. */
function literals(file: string, source: string): string[] {
  if (!source.includes(RELEASE)) return [];
  const found: string[] = [];
  walk(parseSync(file, source).program, (node) => {
    const { value } = node;
    const text = node.type === "TemplateElement" ? (value as { raw: string }).raw : value;
    if (typeof text === "string" && VERSION_PATTERN.test(text)) found.push(placeOf(file, source, node.start));
  });
  return found;
}

/** Finds mentions of a Kubernetes release other than the simulated one. */
function outdated(file: string, source: string): string[] {
  return [...source.matchAll(/\b(?:Kubernetes|kubectl) v(1\.\d+)/g)]
    .filter(([, release]) => release !== RELEASE)
    .map(({ index }) => placeOf(file, source, index));
}

describe("the version of Kubernetes", () => {
  it("is defined only in shared/kubernetes/version.ts; components call versionOf(process)", () => {
    const code = FILES.filter(
      (file) => isProduct(file) && !/^src\/(?:shared\/kubernetes\/version|app\/i18n\/)/.test(file),
    );
    expect(code.flatMap((file) => literals(file, textOf(file)))).toEqual([]);
  });

  it("matches comments, docs and Help", () => {
    const files = FILES.filter(
      (file) => !/^src\/(?:testing\/exercises|world\/[^/]+\/(?:sites|exercises))\//.test(file),
    );
    expect(["README.md", ...files].flatMap((file) => outdated(file, textOf(file)))).toEqual([]);
  });

  it("is detected in any string literal", () => {
    const whole = KUBERNETES_VERSION;
    for (const text of [`"Version: ${whole}"`, `"${whole.slice(1)}"`, `\`kube-probe/${RELEASE} \${1}\``])
      expect(literals("a.ts", `const a = ${text};`), text).toHaveLength(1);
    for (const text of [`"${whole}0"`, `"busybox:${RELEASE}"`, RELEASE, `1 // ${whole}\n`])
      expect(literals("a.ts", `const a = ${text};`), text).toEqual([]);
    expect(outdated("a.md", "As Kubernetes v1.2 does")).toHaveLength(1);
  });
});
