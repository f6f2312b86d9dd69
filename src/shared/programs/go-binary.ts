/** A simulated Go binary is its source code after a shebang line that names this loader. */
export const GO_LOADER = "/lib/go-loader";
const SHEBANG = `#!${GO_LOADER}\n`;

export const goBinaryFrom = (source: string): string => SHEBANG + source;

/** Returns the source of a simulated Go binary, or undefined for any other file. */
export const goSourceOf = (text: string | undefined): string | undefined =>
  text?.startsWith(SHEBANG) === true ? text.slice(SHEBANG.length) : undefined;
