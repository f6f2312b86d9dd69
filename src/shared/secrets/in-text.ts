/** Finds secret values in any text: a file, a script, a URL or a message. */
import { isSecretSetting, isSecretVariable, isSwitch } from "./names";
import { groupSpans, HIDDEN, replaceSpans, unquotedSpan, valuesAt, type Span } from "./spans";
import { blockSpans } from "./yaml-blocks";

/** A quote may be escaped, as in JSON inside a shell's string, or be closed on a later line. */
const QUOTED = String.raw`\\"(?:(?!\\").)*(?:\\")?|"(?:\\.|[^"\\\n])*"?|'(?:'\\''|[^'\n])*'?`;
/** Ends with its map, or at the next setting of a list, such as `,b=2`. A lone quote closes an outer string. */
const PLAIN = String.raw`(?:\$\([^)\n]*\)|\\[^"\n]|'[^'\s,]*'|"[^"\s,]*"|,(?![\w.[\]-]+=|[\s"']|$)|\}+(?=\w)|[^\s"'\\&;|,}])+`;
const WORD = `(?:${QUOTED})(?:(?=\\w)${PLAIN})?|${PLAIN}`;
const VALUE = new RegExp(WORD, "y");
/** The rest of a word that is quoted as a whole, such as `"PASSWORD=red tulip"`. */
const VALUE_IN_QUOTES: Readonly<Record<string, RegExp>> = {
  '"': /(?:\\.|(?![&,;][\w.[\]-]+=)[^"\\\n])+/y,
  "'": /(?:'\\''|(?![&,;][\w.[\]-]+=)[^'\n])+/y,
};
/** The rest of a line of YAML, or the first line of a block scalar. */
const VALUE_IN_LINE = new RegExp(String.raw`[|>][+-]?\r?\n\s+(.+)|${QUOTED}|(?:(?!\s+#|,?\s*$).)+`, "my");

/** The start of `password=x`, `"token": "x"` or `--token x`. A column such as `KEY:.spec.key` is no setting. */
const SETTING =
  /(?<![\w.[\]-])(?:(-(?!p(?!ass|riv))[\w.-]+) +(?=[^\s=-])|([\w.-][\w.[\]-]*)(\\?["'])?[ \t]*(?:=(?!=)|:(?![./:?])-?)[ \t]*)/g;
/** A variable whose name stands beside its value: in YAML, in JSON, or in Helm's `--set`. */
const VARIABLE = /\bname\W{1,6}([\w.-]+)\W{1,80}(?:set[\w-]*\W+)?(?:[\w.[\]]+\.)?value\\?["']? *[=:] */g;

/** Up to 200 characters of one command. */
const ARGUMENTS = String.raw`\b[^\n;|&]{0,200}? `;
/** The text before a password that has no name. */
const BEFORE_PASSWORD = [
  String.raw`\b(?:requirepass|masterauth|vault (?:login|operator unseal)|(?:add_user|change_password) \S+) +`,
  String.raw`\b(?:[Aa]uthorization\W{1,6}(?:[Bb]earer|Basic|[Tt]oken)|config set \S+\.(?:password|token)) +`,
  String.raw`(?:redis|valkey)-cli${ARGUMENTS}(?:-a|AUTH|auth) +`,
  String.raw`(?:mysql|mariadb)\w*${ARGUMENTS}-p`,
  String.raw`(?:mysqladmin|mariadb-admin)${ARGUMENTS}password +`,
  String.raw`(?:\blogin|sshpass|\bmongo(?:sh|dump|restore)?(?= ))${ARGUMENTS}-p[= ]*`,
  String.raw`htpasswd +-\w*b\w*(?: +[^\s;|&>]+){1,4} +(?=[^\s;|&>])`,
  String.raw`\b(?:PASSWORD|[Pp]assword|(?:IDENTIFIED|identified)(?: \w+ \w+)? (?:BY|by)) +(?=')`,
];
const PASSWORD = new RegExp(`(?:${BEFORE_PASSWORD.join("|")})(?!-)(${WORD})`, "dg");
/** `USER:PASSWORD` after a flag. */
const LOGIN = new RegExp(
  String.raw`(?:curl|etcdctl)${ARGUMENTS}(?:-[a-zA-Z]*?[uU]|--(?:proxy-)?user)[= ]*` +
    String.raw`(?:'[^:'\n]*:((?:'\\''|[^'\n])+)|"[^:"\n]*:((?:\\.|[^"\\\n])+)|[^\s:'"]*:(${WORD}))`,
  "dg",
);
const URL_PASSWORD = /:\/\/[^\s/:@]*:([^\s/]+)@|:([^\s:]+)@tcp\(/dg;
/** A token in place of a URL's user name: alone, or with a dummy password. In ssh or SQL URLs that is a real name. */
const URL_TOKEN =
  /(?:https?|wss?|nats|rediss?):\/\/(?!git@)([^\s/:@?#"',]+)(?::(?:x|x-oauth-basic|api_token)?)?@/dgi;
const PRIVATE_KEY = /(-----BEGIN [A-Z\d ]*PRIVATE KEY-----[^-]*(?:-[^-]+)*(?:-----END [A-Z\d ]+-----)?)/dg;
/** Commands in which each `KEY=VALUE` is secret, whatever its key. */
const WRITES_LITERALS =
  /\bcreate secret\b[^\n;|&]*--from-literal[= ]+["']?$|\bvault kv (?:put|patch) [^\n;|&]*["' ]$/;

/** A value that the kubelet, a shell or a template substitutes later. */
const SUBSTITUTED = /^(?:\$\((?!echo|printf)|\$\{|\{\{|\$[A-Z_][A-Z\d_]*$)/;
/** Outside of quotes, these are syntax too. */
const SYNTAX = /^(?:\$\w+$|[{[|>`<]|(?:null|~)$)/;

function isLiteral(text: string, { from, to }: Span): boolean {
  const value = text.slice(from, to);
  const before = text.charAt(from - 1);
  if (SUBSTITUTED.test(value)) return false;
  return before === "'" || (before === '"' ? !/^\$\w+$/.test(value) : !SYNTAX.test(value));
}

function valueAt(text: string, from: number, pattern: RegExp): Span {
  pattern.lastIndex = from;
  const [whole = "", last = whole] = pattern.exec(text) ?? [];
  return unquotedSpan(from + whole.length - last.length, last);
}

/** @param before the text before the setting's name */
function valuePattern(before: string, head: string, isNameQuoted: boolean): RegExp {
  if (/: +$/.test(head) && /(?:^|\n)[ -]*$/.test(before)) return VALUE_IN_LINE;
  // The quote after `sh -c` opens a script, not a word.
  const quote = isNameQuoted ? undefined : /(?<!-c )["']$/.exec(before)?.[0];
  return VALUE_IN_QUOTES[quote ?? ""] ?? VALUE;
}

function* settingSpans(text: string): Generator<Span> {
  let done = 0;
  for (const { 0: head, 1: flag, 2: key, 3: quote, index } of text.matchAll(SETTING)) {
    if (index < done) continue;
    const name = flag ?? key ?? "";
    const before = text.slice(Math.max(0, index - 400), index);
    if (!isSecretSetting(name) && (name.startsWith("-") || !WRITES_LITERALS.test(before))) continue;
    const span = valueAt(text, index + head.length, valuePattern(before, head, quote !== undefined));
    if (isSwitch(name, text.slice(span.from, span.to)) || !isLiteral(text, span)) continue;
    done = span.to;
    yield span;
  }
}

function* variableSpans(text: string): Generator<Span> {
  for (const { 0: head, 1: name = "", index } of text.matchAll(VARIABLE)) {
    if (!isSecretVariable(name)) continue;
    const span = valueAt(text, index + head.length, head.includes("\n") ? VALUE_IN_LINE : VALUE);
    if (!isSwitch(name, text.slice(span.from, span.to))) yield span;
  }
}

export const secretSpansInText = (text: string): readonly Span[] => [
  ...blockSpans(text),
  ...settingSpans(text),
  ...[
    ...variableSpans(text),
    ...[PASSWORD, LOGIN, URL_PASSWORD, URL_TOKEN, PRIVATE_KEY].flatMap((one) => groupSpans(text, one)),
  ].filter((span) => isLiteral(text, span)),
];

/** The secret values in a file or other text, as they are written there. */
export const secretsInText = (text: string): readonly string[] => valuesAt(text, secretSpansInText(text));

export const hideSecretsInText = (text: string): string =>
  replaceSpans(text, secretSpansInText(text), () => HIDDEN);
