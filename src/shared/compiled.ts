/** A simulated Go binary is its source code after a shebang line that names this loader. */
export const LOADER = "/lib/go-loader";
const MARK = `#!${LOADER}\n`;

export const compiledFrom = (source: string): string => MARK + source;

/** Returns the source of a simulated Go binary, or undefined for any other file. */
export const sourceIn = (text: string | undefined): string | undefined =>
  text?.startsWith(MARK) === true ? text.slice(MARK.length) : undefined;
