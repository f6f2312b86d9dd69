/** Wraps text at word boundaries, without splitting long words (mitchellh/go-wordwrap). */
export function wrap(text: string, width: number): string {
  return text
    .split("\n")
    .map((line) => wrapLine(line, width))
    .join("\n");
}

function wrapLine(line: string, width: number): string {
  let made = "";
  let column = 0;
  for (const [, spaces = "", word = ""] of line.matchAll(/(\s*)(\S*)/g)) {
    if (word === "") {
      // Keep trailing spaces if they fit.
      if (column + spaces.length <= width) made += spaces;
      continue;
    }
    const fits = column + spaces.length + word.length <= width;
    // An overlong word at the start of a line stays on that line.
    if (fits || (column + spaces.length === 0 && word.length >= width)) {
      made += spaces + word;
      column += spaces.length + word.length;
    } else {
      made += `\n${word}`;
      column = word.length;
    }
  }
  return made;
}

/** Indents every line, including empty ones. */
export function indent(text: string, by: number): string {
  const space = " ".repeat(by);
  return space + text.replaceAll("\n", `\n${space}`);
}
