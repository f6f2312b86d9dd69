/** Re-exports of utilities shared with the core. */
export { bytesOfText, textOfBytes } from "../../shared/bytes-text";
export { capitalize } from "../../shared/capitalize";
export { compareCodePoints, compareText } from "../../shared/compare";
export { goBinaryFrom, GO_LOADER, goSourceOf } from "../../shared/go-binary";
export { percentDecode } from "../../shared/percent-decode";
export { md5, sha1, sha256, sha512 } from "../../shared/digests";
export { compileExpression, ExpressionError, type Expression } from "../../shared/expression";
export {
  FlagError,
  goFlags,
  KLOG_FLAGS,
  KUBECONFIG_FLAGS,
  tryGoFlags,
  type GoFlags,
} from "../../shared/go-flags";
export { gunzip } from "../../shared/gunzip";
export { gzip } from "../../shared/gzip";
export { longHash } from "../../shared/hash";
export { originOf, parseImageReference, type ImageReference } from "../../shared/image-reference";
export { ipNumber, ipText } from "../../shared/ipv4";
export { escapeMarkup } from "../../shared/markup";
export { applyMergePatch } from "../../shared/merge-patch";
export { own } from "../../shared/own";
export { afterFirst, baseName, firstPart, resolvePath } from "../../shared/path";
export { CNI_PLUGINS, programText } from "../../shared/program-text";
export { jsonOrText, parseJson, readJson, textOrJson } from "../../shared/read-json";
export { at, isRecord, listIn, recordsIn, textIn, textsIn } from "../../shared/record";
export { memoize } from "../../shared/memoize";
export { err, ok, type Result } from "../../shared/result";
export { quotedWords, shellWord } from "../../shared/shell-word";
export { readTar, writeTar, type TarEntry } from "../../shared/tar";
export { matchesWildcards, parseWildcards } from "../../shared/wildcards";
export { lengthOf, spend, withBudget, WorkBudget } from "../../shared/work-budget";
