/** Replaces the file's document with a built one: the app's or an article's. */
import type { Archive } from "./archive";
import type { PageModules } from "./page-modules";

function storedLanguage(): string | null {
  try {
    return localStorage.getItem("kubarium.language");
  } catch {
    return null;
  }
}

/** The app itself reports an unknown article. */
export function documentName(archive: Archive, { searchParams }: URL): string {
  const article = searchParams.get("article");
  if (article === null) return "index.html";
  const preferred = navigator.languages.map((tag) => tag.replace(/-.*/, ""));
  const names = [searchParams.get("lang"), storedLanguage(), ...preferred, "en"].map(
    (lang) => `?article=${article}&lang=${lang}`,
  );
  return names.find((name) => archive.has(name)) ?? "index.html";
}

export async function showDocument(html: string, address: URL, modules: PageModules): Promise<void> {
  // Scripts that DOMParser has made never run by themselves.
  const page = new DOMParser().parseFromString(html, "text/html");
  await Promise.all(
    [...page.querySelectorAll("link[rel=stylesheet]")].map((link) => {
      const style = page.createElement("style");
      link.replaceWith(style);
      return modules.fillStyle(style, link.getAttribute("href") ?? "");
    }),
  );
  const theme = page.querySelector("script:not([type])")?.textContent ?? "";
  const entry = page.querySelector("script[type=module]")?.getAttribute("src") ?? "";
  for (const { name, value } of page.documentElement.attributes)
    document.documentElement.setAttribute(name, value);
  // Under file:, a frame has no origin even outside of a sandbox.
  // oxlint-disable-next-line typescript/no-implied-eval -- the build's own script, with the address of a frame
  new Function("location", "origin", theme)(address, address.protocol === "file:" ? "file://" : origin);
  document.head.replaceChildren(...page.head.childNodes);
  document.body.replaceWith(page.body);
  if (address.hash !== "") document.getElementById(address.hash.slice(1))?.scrollIntoView();
  await modules.import(entry);
}
