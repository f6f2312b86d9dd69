/** Hides the values of a folder's Secrets in the output of kubectl and Helm, which quotes a rejected value. */
import { withoutQuotedValues } from "../../../../../shared/kubernetes/quoted-secret";
import type { ManifestFile } from "../../../../../shared/contracts/manifests";

const MASK = "***";
/** Replacing a shorter value everywhere would garble the message, so it is hidden only between quotes. */
const MIN_LENGTH = 4;
/** Bounds the work, since each value takes one pass. */
const MAX_VALUES = 2000;

/** A value that is also the name of an object is no secret, and the messages need the name. */
const OBJECT_NAME = /^metadata:\n {1,4}name: ([\w.-]+)$/gm;
const IS_SECRET = /\bkind"?: *["']?Secret\b/;
const DATA_KEY = /(?:^|[\s{,"])(?:string)?data"?:/i;
/** The lines with which kubectl and Helm report success. Helm's notes follow them, and are the chart's own text. */
const STATUS_LINES = [
  /\S+ (?:created|configured|unchanged)$/,
  /Release "\S+" (?:does not exist|has been upgraded)\. /,
  /(?:NAME|LAST DEPLOYED|NAMESPACE|STATUS|REVISION|DESCRIPTION|TEST SUITE): /,
];
const AFTER_STATUS = new RegExp(`^(?!${STATUS_LINES.map(({ source }) => source).join("|")}).`, "m");

/** Reads lines instead of YAML, since a file with a syntax error is quoted too. */
function valuesIn(document: string): readonly string[] {
  const values: string[] = [];
  let dataIndent = Infinity;
  for (const line of document.split("\n")) {
    const indent = line.search(/\S/);
    if (indent >= 0 && indent <= dataIndent) dataIndent = Infinity;
    const key = dataIndent === Infinity ? DATA_KEY.exec(line) : null;
    if (key) dataIndent = indent;
    if (dataIndent === Infinity) continue;
    const rest = key ? line.slice(key.index + key[0].length) : line;
    // A map on one line, or else one entry or one line of a long value.
    const entries = key ? rest.split(/[{},]/) : [rest.replace(/,$/, "")];
    for (const entry of entries) {
      const value = entry.trim().replace(/^["']?[\w.-]+["']?:(?: +|(?=["'])|$)/, "");
      values.push(value.replace(/ #.*/, "").replaceAll(/^["']|["']$/g, ""));
    }
  }
  return values;
}

export function hideSecretValues(message: string, files: readonly ManifestFile[]): string {
  const documents = files.flatMap(({ text }) => text.split(/^---/m)).filter((text) => IS_SECRET.test(text));
  if (documents.length === 0) return message;
  const names = new Set(
    files.flatMap(({ text }) => Array.from(text.matchAll(OBJECT_NAME), ([, name]) => name)),
  );
  const values = [...new Set(documents.flatMap(valuesIn))]
    .filter((value) => value !== "" && !names.has(value))
    .slice(0, MAX_VALUES);
  const hide = (text: string): string =>
    values
      .toSorted((a, b) => b.length - a.length)
      .reduce(
        (rest, value) =>
          value.length >= MIN_LENGTH
            ? rest.replaceAll(value, MASK)
            : rest.replaceAll(`"${value}"`, `"${MASK}"`).replaceAll(`"${value}\\"`, `"${MASK}\\"`),
        // A quoted patch has escaped values, which no longer match the file.
        text.replaceAll(/.+/g, (line) => withoutQuotedValues(line)),
      );
  // A value may equal a name, which the lines that report success must keep.
  const end = AFTER_STATUS.exec(message)?.index ?? message.length;
  return message.slice(0, end) + hide(message.slice(end));
}
