/** Renders a handout as a self-contained HTML file. */

export interface HandoutStep {
  readonly time: string;
  readonly sentence: string;
  readonly more: string;
  /** A data URL. */
  readonly picture: string;
}

export interface Handout {
  readonly title: string;
  readonly steps: readonly HandoutStep[];
  readonly notes: readonly string[];
  readonly link: { readonly href: string; readonly label: string } | undefined;
}

const STYLE = `
body { max-width: 1100px; margin: 1em auto; padding: 0 1em; font: 11pt/1.35 system-ui, sans-serif }
* { overflow-wrap: anywhere }
h1 { font-size: 17pt }
h1::first-letter { text-transform: uppercase }
li { margin-bottom: 1em; break-inside: avoid }
img { display: block; max-width: 100%; max-height: 90vh; margin-top: .3em; border: 1px solid #bbb; border-radius: 6px }
time, small { color: #555 }
@media print { img { max-height: 62mm } }`;

/** Strings become text nodes and are never parsed as HTML. */
function element<Tag extends keyof HTMLElementTagNameMap>(
  page: Document,
  tag: Tag,
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const created = page.createElement(tag);
  created.append(...children);
  return created;
}

export function handoutPage({ title, steps, notes, link }: Handout): string {
  const page = document.implementation.createHTMLDocument(title);
  page.documentElement.lang = document.documentElement.lang;
  const charset = element(page, "meta");
  charset.setAttribute("charset", "utf-8");
  page.head.prepend(charset, element(page, "style", STYLE));
  const items = steps.map(({ time, sentence, more, picture }) => {
    const image = Object.assign(element(page, "img"), { src: picture, alt: "" });
    return element(
      page,
      "li",
      element(page, "time", time),
      " ",
      element(page, "b", sentence),
      " ",
      more,
      image,
    );
  });
  page.body.append(element(page, "h1", title), element(page, "ol", ...items));
  page.body.append(...notes.map((note) => element(page, "p", note)));
  if (link) {
    const anchor = Object.assign(element(page, "a", link.label), { href: link.href });
    page.body.append(element(page, "p", anchor), element(page, "small", link.href));
  }
  return `<!doctype html>\n${page.documentElement.outerHTML}`;
}
