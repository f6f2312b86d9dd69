/** The parts of Markdown that its lexer leaves to the renderer. */

/** The Markdown after the comments that open an HTML token; undefined if it is other HTML. */
export const afterComments = (html: string): string | undefined =>
  /^\s*<!--/.test(html) ? html.replace(/^(?:\s*<!--.*?(?:-->|$))+/s, "").trim() : undefined;

/** Decodes references such as `&rarr;`, with the browser's table of names. */
export const decodeEntities = (text: string): string =>
  text.replaceAll(/&[a-z][a-z\d]{1,31};/gi, (reference) => {
    const decoded = new DOMParser().parseFromString(`<p>${reference}`, "text/html").body.textContent;
    // HTML also decodes a prefix of an unknown name, but Markdown does not.
    return decoded.length > 1 && decoded.endsWith(";") ? reference : decoded;
  });
