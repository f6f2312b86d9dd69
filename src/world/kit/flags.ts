/** Lenient flag lookup. Manifests pass hundreds of flags to servers, so none is rejected. */
import { shellWord, type GoFlags } from "./shared";

/** `--name=value` or `--name value`. */
export function flagOf(words: readonly string[], name: string): string | undefined {
  for (const [i, word] of words.entries()) {
    const given = /^--?([\w.-]+)(?:=([^]*))?$/.exec(word);
    if (given?.[1] === name) return given[2] ?? words[i + 1] ?? "";
  }
  return undefined;
}

/** Converts a tool's `--namespace` to a suffix for a kubectl command line. */
export function namespaceOption(flags: GoFlags): string {
  const namespace = flags.value("namespace");
  return namespace === undefined ? "" : ` -n ${shellWord(namespace)}`;
}
