/**
 * Sanitizes program output. Names, annotations and logs are untrusted (shared sessions, external clients). They may
 * set colours and clear the screen, but must not control the terminal, trigger replies that act as input, or insert
 * links.
 */

/**
 * Matches the allowed sequences (colours, clear screen or line), and all control characters except those that move
 * the cursor.
 */
const CONTROLS =
  // oxlint-disable-next-line no-control-regex -- these are what it is about
  /\u001B\[(?:[0-9;]*m|H|[0-3]?[JK])|[\u0000-\u0007\u000B\u000C\u000E-\u001F\u007F-\u009F]/g;

/** Makes unsafe control characters visible, like `cat -v`. */
export function printable(text: string): string {
  return text.replace(CONTROLS, (found) => {
    if (found.length > 1) return found;
    const code = found.charCodeAt(0);
    return code < 0x80 ? caret(code) : `M-${caret(code - 0x80)}`;
  });
}

function caret(code: number): string {
  return `^${String.fromCharCode(code ^ 0x40)}`;
}
