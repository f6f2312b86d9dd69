/** A newline after these tokens does not end the command. */
const OPEN = /(?:^|[\s;|&({])(?:do|then|else|elif|if|while|until|in|!|\{)$|[|(]$|&&$/;

/**
 * Joins a multi-line command as bash does for its history. Keeps newlines that are content (in quotes or a
 * here-document).
 */
export function oneLine(command: string): string {
  if (!command.includes("\n") || command.includes("<<") || /['"`#]/.test(command)) return command;
  return command
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line !== "")
    .reduce((all, line) => {
      if (all.endsWith("\\")) return all.slice(0, -1) + line;
      return `${all}${OPEN.test(all) || all.endsWith(";") ? " " : "; "}${line}`;
    });
}
