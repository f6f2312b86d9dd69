import type { PodLog } from "../../../../scene/inspection/inspect-types";
import { shellLine } from "../../../../shared/text/shell-word";

/** The kubectl command that prints the same lines. */
export const logCommand = ({
  namespace,
  pod,
  container,
  containers,
  previous,
  isTail,
  lines,
}: PodLog): string =>
  shellLine([
    "kubectl",
    "logs",
    pod,
    ...(namespace === "default" ? [] : ["-n", namespace]),
    ...(containers.length > 1 ? ["-c", container] : []),
    ...(previous ? ["--previous"] : []),
    ...(isTail ? [`--tail=${lines.length}`] : []),
  ]);

/** Escapes the characters that could hide or reorder text. A final carriage return is part of the line break. */
export const escapeControls = (line: string): string =>
  line.replace(/\r$/, "").replaceAll(/[^\P{Cc}\n\t]|[\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, (char) => {
    const hex = char.charCodeAt(0).toString(16);
    return hex.length > 2 ? `\\u${hex.padStart(4, "0")}` : `\\x${hex.padStart(2, "0")}`;
  });
