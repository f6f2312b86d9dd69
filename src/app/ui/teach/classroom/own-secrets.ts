/** Finds the secret values in what a class would receive, and tells the user's own from the built-in ones. */
import { stringsIn } from "../../../../shared/data/record";
import { encodeBase64 } from "../../../../shared/encoding/base64";
import { secretsInCommandLine } from "../../../../shared/secrets/in-command-line";
import { secretsInObject, secretsInRequest } from "../../../../shared/secrets/in-object";
import { secretsInText } from "../../../../shared/secrets/in-text";
import { isSecretVariable } from "../../../../shared/secrets/names";
import { HIDDEN } from "../../../../shared/secrets/spans";
import type { ClassEntry } from "../../../class/entry";
import type { Command } from "../../../worker/protocol/protocol";
import { openedBuiltIns } from "../../core/session/built-in-content";
import { PASSWORD_MARK } from "../../core/session/password-mark";

/** A secret value, or a whole text that leads to one, such as a template of a Secret. */
export type Secret = { readonly value: string } | { readonly text: string };

/** Its values may come from any file, variable or Helm value, whatever their names. */
const MAKES_SECRET = /\bcreate secret\b|\bsecretGenerator:|\bkind: *["']?Secret\b[^]*(?:\{\{|\$)/;
/** The usual ways to prepare a Secret's value in an earlier command. */
const PREPARES_SECRET =
  /\b(?:echo|printf)\b[^\n;|&$]*(?:\|\s*base64(?! +(?:-d|--decode))|>\s*\S*(?:passw|secret|token))/i;
/** Commands whose input is a password. */
const PROMPTS = /\b(?:login|passwd|htpasswd|create secret)\b|\bread +-\w*s/;
/** The rule reads these files line by line. Any other may be one bare value, as `password.txt` is. */
const STRUCTURED_FILE = /\.(?:ya?ml|json|tpl|md)$/;

const asSecrets = (values: readonly string[]): readonly Secret[] =>
  values.filter((value) => !value.includes(HIDDEN)).map((value) => ({ value }));

const valuesOrText = (values: readonly string[], text: string, isSecret: boolean): readonly Secret[] =>
  values.length === 0 && isSecret && text.trim() !== "" ? [{ text: text.trim() }] : asSecrets(values);

function inFile(path: string, text: string): readonly Secret[] {
  const isBareValue = !STRUCTURED_FILE.test(path) && isSecretVariable(path.replace(/.*\//, ""));
  const values = secretsInText(text);
  // As a text, a short value would be found in the prose of a built-in lesson.
  if (isBareValue && values.length === 0 && /^\S+$/.test(text.trim())) return asSecrets([text.trim()]);
  return valuesOrText(values, text, isBareValue || MAKES_SECRET.test(text));
}

const inLine = (line: string): readonly Secret[] =>
  valuesOrText(
    secretsInCommandLine(line),
    line,
    line.includes(PASSWORD_MARK) || MAKES_SECRET.test(line) || PREPARES_SECRET.test(line),
  );

/** @param lineOf gives the command line that has this id */
export function secretsInCommand(command: Command, lineOf: (id: string) => string): readonly Secret[] {
  if (command.type === "http") return asSecrets(secretsInRequest(command.request));
  if (command.type === "write-file") return inFile(command.path, command.text);
  if (command.type === "http-input") return inLine(command.input.data);
  if (command.type === "shell") {
    const files = command.folders?.flatMap(({ written }) => written) ?? [];
    return [...inLine(command.line), ...files.flatMap(({ name, text }) => inFile(name, text))];
  }
  if (command.type !== "shell-input") return asSecrets(secretsInObject(command));
  const { id, input } = command;
  if (input.kind === "edited") return inFile("", input.text ?? "");
  if (input.kind !== "text") return [];
  return PROMPTS.test(lineOf(id)) ? asSecrets([input.text]) : inLine(input.text);
}

/** The texts that an entry brings itself. Outputs, generated captions and recordings follow from the history. */
function ownTextsOf(entry: ClassEntry): unknown {
  if (entry.t === "board" || entry.t === "tests") return entry;
  const slide = entry.t === "stand" ? entry.projection?.slide : undefined;
  const line = slide?.code?.kind === "command" ? slide.code.line : "";
  return (
    slide && [slide.title, slide.body, slide.caption, slide.question, slide.changes, slide.problems, line]
  );
}

export const secretsInTexts = (entry: ClassEntry): readonly Secret[] =>
  asSecrets(stringsIn(ownTextsOf(entry)).flatMap(secretsInText));

interface PublicSecrets {
  readonly texts: readonly string[];
  readonly values: ReadonlySet<string>;
}

const scanned = new WeakMap<object, PublicSecrets>();

function publicSecretsOf(content: object): PublicSecrets {
  const known = scanned.get(content);
  if (known) return known;
  const texts = [...new Set(stringsIn(content))];
  const values = texts.flatMap((text) => [...secretsInText(text), ...secretsInCommandLine(text)]);
  const found = { texts, values: new Set(values.flatMap((value) => [value, encodeBase64(value)])) };
  scanned.set(content, found);
  return found;
}

/** False if a built-in lecture, lesson, lab or incident that was opened has the same secret. */
export const isOwnSecret = (secret: Secret): boolean =>
  ![...openedBuiltIns()]
    .map(publicSecretsOf)
    .some(({ texts, values }) =>
      "value" in secret ? values.has(secret.value) : texts.some((text) => text.includes(secret.text)),
    );
