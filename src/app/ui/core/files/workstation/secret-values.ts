/** Hides a folder's secret values in the output of kubectl and Helm, which quotes a rejected value. */
import { withoutQuotedValues } from "../../../../../shared/kubernetes/quoted-secret";
import { secretsInText } from "../../../../../shared/secrets/in-text";
import type { ManifestFile } from "../../../../../shared/contracts/manifests";

const MASK = "***";
/** Replacing a shorter value everywhere would garble the message, so it is hidden only between quotes. */
const MIN_LENGTH = 4;
/** Bounds the work, since each value takes one pass. */
const MAX_VALUES = 2000;

/** A value that is also the name of an object is no secret, and the messages need the name. */
const OBJECT_NAME = /^metadata:\n {1,4}name: ([\w.-]+)$/gm;
/** The lines with which kubectl and Helm report success. Helm's notes follow them, and are the chart's own text. */
const STATUS_LINES = [
  /\S+ (?:created|configured|unchanged)$/,
  /Release "\S+" (?:does not exist|has been upgraded)\. /,
  /(?:NAME|LAST DEPLOYED|NAMESPACE|STATUS|REVISION|DESCRIPTION|TEST SUITE): /,
];
const AFTER_STATUS = new RegExp(`^(?!${STATUS_LINES.map(({ source }) => source).join("|")}).`, "m");

export function hideSecretValues(message: string, files: readonly ManifestFile[]): string {
  const secrets = new Set(files.flatMap(({ text }) => secretsInText(text)));
  if (secrets.size === 0) return message;
  const names = new Set(
    files.flatMap(({ text }) => Array.from(text.matchAll(OBJECT_NAME), ([, name]) => name)),
  );
  const values = [...secrets].filter((value) => !names.has(value)).slice(0, MAX_VALUES);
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
