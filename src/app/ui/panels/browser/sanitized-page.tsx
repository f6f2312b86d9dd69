/**
 * Renders a pod's untrusted HTML. No script runs, styles stay in a shadow tree, links and forms lead only into the
 * simulation, and nothing is fetched.
 */
import DOMPurify from "dompurify";
import { useLayoutEffect, useRef } from "react";
import type { ReactNode } from "react";
import { addressOf, visitOfForm, type Visit } from "./visit";

const PURIFY_CONFIG = {
  WHOLE_DOCUMENT: true,
  USE_PROFILES: { html: true },
  ALLOW_DATA_ATTR: false,
  // This option would drop fields called `name` or `action`. Names in a shadow tree cannot clobber the document.
  SANITIZE_DOM: false,
  FORBID_TAGS: ["picture", "audio", "video", "source", "track", "area", "dialog"],
  FORBID_ATTR: ["src", "srcset", "background", "download", "popover", "autofocus"],
};

/** Browser default styles, independent of the theme. */
const BASE_CSS =
  // A custom select picker would open above the whole app. Nothing overrides `!important` in the first layer.
  "@layer{select,::picker(select){appearance:auto!important}}" +
  "html{all:initial;display:block;min-height:100%;background:#fff;color:#000;font:16px/1.35 sans-serif}" +
  "body{display:flow-root;margin:0;padding:8px;box-sizing:border-box;min-height:inherit}html{color-scheme:light}";

/** Removes resource references from CSS. Backslashes go first, so that escapes cannot hide a keyword. */
const sanitizeCss = (css: string): string =>
  css
    .replaceAll("\\", "")
    .replaceAll(/@import/gi, "@x ")
    .replaceAll(/(?:url|src|image|image-set)\(/gi, " x(")
    .replaceAll(":root", "html");

function stripResources(page: Element): void {
  for (const style of page.querySelectorAll("style")) style.textContent = sanitizeCss(style.textContent);
  for (const element of [page, ...page.querySelectorAll("[style]")])
    Element.prototype.setAttribute.call(element, "style", sanitizeCss(attributeOf(element, "style")));
  for (const picture of page.querySelectorAll("img")) picture.replaceWith(picture.alt);
}

/** A form field can shadow the form's property of the same name. */
const attributeOf = (element: Element, name: string): string =>
  Element.prototype.getAttribute.call(element, name) ?? "";

function fieldsOf(form: HTMLFormElement, pressed: HTMLElement | null): URLSearchParams {
  const fields = [...new FormData(form, pressed)];
  return new URLSearchParams(fields.map(([name, value]) => [name, typeof value === "string" ? value : ""]));
}

function draw(root: ShadowRoot, html: string, url: string, onVisit: (visit: Visit) => void): void {
  const page = DOMPurify.sanitize(html, { ...PURIFY_CONFIG, RETURN_DOM: true });
  const style = document.createElement("style");
  style.textContent = BASE_CSS;
  if (!(page instanceof Element)) return root.replaceChildren();
  stripResources(page);
  const drawn = document.importNode(page, true);
  const typedIn = root.activeElement?.getAttribute("name");
  root.replaceChildren(style, drawn);
  // Restore focus to the same field after a form submission.
  [...root.querySelectorAll("input")].find(({ name }) => name === typedIn)?.focus();
  for (const link of root.querySelectorAll("a[href]")) {
    const written = attributeOf(link, "href");
    const to = addressOf(written, url);
    // Hide the target from the real browser, which could open it in a new tab.
    link.setAttribute("href", "#");
    link.setAttribute("title", to ?? "");
    link.addEventListener("click", (event) => {
      event.preventDefault();
      if (written.startsWith("#")) root.getElementById(written.slice(1))?.scrollIntoView();
      else if (to !== undefined) onVisit({ url: to });
    });
    link.addEventListener("auxclick", (event) => event.preventDefault());
  }
  for (const field of root.querySelectorAll("input")) field.autocomplete = "off";
  drawn.addEventListener("submit", (event) => {
    event.preventDefault();
    const { target: form } = event;
    if (!(form instanceof HTMLFormElement) || !(event instanceof SubmitEvent)) return;
    const to = addressOf(attributeOf(form, "action"), url);
    if (to === undefined) return;
    const hasPassword = [...root.querySelectorAll("input")].some(
      (field) => field.form === form && field.type === "password" && field.value !== "",
    );
    onVisit({
      ...visitOfForm(to, attributeOf(form, "method"), fieldsOf(form, event.submitter)),
      hasPassword,
    });
  });
}

interface SanitizedPageProps {
  readonly page: { readonly url: string; readonly body: string };
  readonly onVisit: (visit: Visit) => void;
}

export function SanitizedPage({ page, onVisit }: SanitizedPageProps): ReactNode {
  const place = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const host = place.current;
    if (host !== null)
      draw(host.shadowRoot ?? host.attachShadow({ mode: "open" }), page.body, page.url, onVisit);
  }, [page, onVisit]);
  return <div ref={place} className="browser-sheet" />;
}
