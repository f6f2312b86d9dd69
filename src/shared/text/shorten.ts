/** Cuts a text to at most this many characters, of which the last is then an ellipsis. */
export const shorten = (text: string, maxLength: number): string =>
  text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
