/** A program that Go has compiled is its source here, behind a first line that names what runs it. */
export const LOADER = "/lib/go-loader";
const MARK = `#!${LOADER}\n`;

export const compiledFrom = (source: string): string => MARK + source;

/** undefined: a file is no such program. */
export const sourceIn = (text: string | undefined): string | undefined =>
  text?.startsWith(MARK) === true ? text.slice(MARK.length) : undefined;
