/** Reads the text of a component's static markup. */

interface Store {
  readonly getState: () => object;
  readonly getInitialState: () => object;
}

/** Static markup shows a store's initial state, so the current one replaces that while `render` runs. */
export function withCurrentState(stores: readonly Store[], render: () => string): string {
  const originals = stores.map((store) => ({ ...store.getInitialState() }));
  for (const store of stores) Object.assign(store.getInitialState(), store.getState());
  try {
    return render();
  } finally {
    stores.forEach((store, i) => Object.assign(store.getInitialState(), originals[i]));
  }
}

const BLOCK = /<\/?(?:p|h\d|li|tr|td|th|div|section|button|label|legend|summary|pre|dt|dd|option)\b[^>]*>/g;
const ENTITIES = { "&#x27;": "'", "&quot;": '"', "&lt;": "<", "&gt;": ">", "&amp;": "&" };

/** One line for each paragraph, heading, cell or button. */
export const linesOf = (html: string): readonly string[] =>
  html
    .split(BLOCK)
    .map((part) => part.replaceAll(/<[^>]*>/g, ""))
    .map((part) => Object.entries(ENTITIES).reduce((text, [from, to]) => text.replaceAll(from, to), part))
    .map((line) => line.replaceAll(/\s+/g, " ").trim())
    .filter(Boolean);

/** The cells of each row of all tables, with their heads. */
export const rowsOf = (html: string): readonly (readonly string[])[] =>
  (html.match(/<tr\b.*?<\/tr>/gs) ?? []).map((row) =>
    (row.match(/<t[hd]\b.*?<\/t[hd]>/gs) ?? []).map((cell) =>
      linesOf(cell.replaceAll("<small", " <small")).join(" "),
    ),
  );

/** The lines of each element whose opening tag has `attribute`, and that contains no other element of its name. */
export const linesWith = (html: string, attribute: string): readonly string[] =>
  Array.from(html.matchAll(new RegExp(`<(\\w+)\\b[^>]* ${attribute}[^>]*>.*?</\\1>`, "gs")), ([element]) =>
    linesOf(element).join(" "),
  );
