/** Escapes terminal control characters in text from objects (cli-runtime `printers/terminal.go`). */
export const escapeTerminal = (text: string): string =>
  text.replaceAll("\u001b", "^[").replaceAll("\r", "\\r");
