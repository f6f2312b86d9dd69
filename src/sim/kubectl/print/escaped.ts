/** Escapes terminal control characters in text from objects (cli-runtime `printers/terminal.go`). */
export const escaped = (text: string): string => text.replaceAll("\u001b", "^[").replaceAll("\r", "\\r");
