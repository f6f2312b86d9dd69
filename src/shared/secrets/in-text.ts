/** Finds secret values in any text: a file, a script, a URL or a message. */
import { isSecretSetting, isSecretVariable, isSwitch } from "./names";
import { groupSpans, HIDDEN, replaceSpans, unquotedSpan, valuesAt, type Span } from "./spans";
import { blockSpans } from "./yaml-blocks";

/** A quote may be escaped, as in JSON inside a shell's string, or be closed on a later line. */
const QUOTED = String.raw`\\"(?:(?!\\").)*(?:\\")?|"(?:\\.|[^"\\\n])*"?|'(?:'\\''|[^'\n])*'?`;
/** Ends with its map, or at the next setting of a list, such as `,b=2`. A lone quote closes an outer string. */
const PLAIN =
  String.raw`(?:\$\([^)\n]*\)?|\\[^"\n]|'[^'\s,]*'|"[^"\s,]*"|,(?![\w.[\]-]+=|[\s"']|$)` +
  String.raw`|\}+(?=[\w!#$%*+@-])|[^\s"'\\&;|,}])+`;
const WORD = `(?:${QUOTED})(?:(?=[\\w'"!#$%*+@-])${PLAIN})?|${PLAIN}`;
const VALUE = new RegExp(WORD, "y");
/** The rest of a word that is quoted as a whole, such as `"PASSWORD=red tulip"`. */
const VALUE_IN_QUOTES: Readonly<Record<string, RegExp>> = {
  '"': /(?:\\.|(?![&,;][\w.[\]-]+=)[^"\\\n])+/y,
  "'": /(?:'\\''|(?![&,;][\w.[\]-]+=)[^'\n])+/y,
};
/** The rest of a line of YAML, or the first line of a block scalar. */
const VALUE_IN_LINE = new RegExp(
  String.raw`[|>][+-]?\r?\n\s+(.+)|${QUOTED}|(?:[^\s,]|,(?![ \t]*$)|[ \t]+(?=[^\s#]))+`,
  "my",
);

/** The start of `password=x`, `"token": "x"` or `--token x`. A column such as `KEY:.spec.key` is no setting. */
const SETTING = new RegExp(
  String.raw`(?<![\w.[\]-])(?:(-(?!p(?!ass|riv))[\w.-]+) +(?=[^\s=-])` +
    String.raw`|([\w.-][\w.[\]-]*)(\\?["'])?[ \t]*(?:=(?!=)|:(?![./:?])-?)[ \t]*)`,
  "g",
);
/** A variable whose name stands beside its value: in YAML, in JSON, or in Helm's `--set`. */
const VARIABLE = /\bname\W{1,6}([\w.-]+)\W{1,80}(?:set[\w-]*\W+)?(?:[\w.[\]]+\.)?value\\?["']? *[=:] */g;

/** The first arguments of one command. A quoted operator does not end it, but `--` starts another one. */
const ARGUMENTS = String.raw`\b(?:'[^'\n]{0,200}'|"[^"\n]{0,200}"|\\[^]|(?! -- )[^\n;|&'"\\]){0,200}? `;
/** For a container or object that is named like a client, `-p` publishes a port or passes a patch. */
const PORT_OR_PATCH = String.raw`[= ]*["']?(?:[\d.]+:[\d:]+(?![^\s/"'])|\[?\{\s*\\?")`;
/** The text before a password that has no name. */
const BEFORE_PASSWORD = [
  String.raw`\b(?:requirepass|masterauth|vault (?:login|operator unseal)|(?:add_user|change_password) \S+) +`,
  String.raw`\b(?:[Aa]uthorization\W{1,6}(?:[Bb]earer|Basic|[Tt]oken)|config set \S+\.(?:password|token)) +`,
  String.raw`(?:-H|--header)[= ]*["'][Aa]uthorization: *(?:\w+ +)?`,
  String.raw`^AUTH +(?:\S+ +(?=\S))?`,
  String.raw`(?:redis|valkey)-cli${ARGUMENTS}(?:-a|AUTH|auth) +`,
  String.raw`(?:mysql|mariadb)\w*${ARGUMENTS}-p(?!${PORT_OR_PATCH})`,
  String.raw`(?:mysqladmin|mariadb-admin)${ARGUMENTS}password +`,
  String.raw`(?:\blogin|sshpass|\bmongo(?:sh|dump|restore|import|export)?(?= ))${ARGUMENTS}` +
    `-p(?!${PORT_OR_PATCH})[= ]*`,
  String.raw`\.(?:auth|changeUserPassword)\([^,()\n]{1,80}, *(?=\\?["'])`,
  String.raw`etcdctl${ARGUMENTS}user add [\w.-]+:`,
  String.raw`kubeadm token (?:create|delete) +(?=\w{6}\.)`,
  String.raw`htpasswd(?: +-\w+){0,3}? +-(?=\w*b)\w+(?: +[^\s;|&>]+){1,4} +(?=[^\s;|&>])`,
  String.raw`\b(?:PASSWORD|[Pp]assword)(?: (?:FOR|for) \S{1,80} ?=)? +(?=')`,
  String.raw`\b(?:IDENTIFIED|identified)(?: \w+ \w+)? (?:BY|by) +(?=\\?["'])`,
];
const PASSWORD = new RegExp(`(?:${BEFORE_PASSWORD.join("|")})(?!-)(${WORD})`, "dg");
/** `USER:PASSWORD` after a flag. */
const LOGIN = new RegExp(
  String.raw`(?:curl|etcdctl)${ARGUMENTS}(?:-[a-zA-Z]*?[uU]|--(?:proxy-)?user)[= ]*` +
    String.raw`(?:'[^:'\n]*:((?:'\\''|[^'\n])+)|"[^:"\n]*:((?:\\.|[^"\\\n])+)|[^\s:'"]*:(${WORD}))`,
  "dg",
);
/** curl and wget also accept a URL without a scheme. */
const LOGIN_AT_HOST = new RegExp(String.raw`(?:curl|wget)${ARGUMENTS}["']?[\w.-]+:([^\s/@]+)@\w`, "dg");
const URL_PASSWORD = /:\/\/[^\s/:@]*:([^\s/]+)@|:([^\s:]+)@tcp\(/dg;
/** A token in place of a URL's user name: alone, or with a dummy password. In ssh or SQL URLs that is a real name. */
const URL_TOKEN =
  /(?:https?|wss?|nats|rediss?):\/\/(?!git@)([^\s/:@?#"',]+)(?::(?:x|x-oauth-basic|api_token)?)?@/dgi;
const PRIVATE_KEY = /(-----BEGIN [A-Z\d ]*PRIVATE KEY-----[^-]*(?:-[^-]+)*(?:-----END [A-Z\d ]+-----)?)/dg;
/** Commands in which each `KEY=VALUE` is secret, whatever its key. */
const WRITES_LITERALS =
  /\bcreate secret\b[^\n;|&]*--from-literal[= ]+["']?$|\bvault kv (?:put|patch) [^\n;|&]*["' ]$/;
/** The text before the name of an environment variable. */
const SETS_VARIABLE = /(?:\bset env [^\n;|&]* |(?:^|\s)(?:--env[= ]|-e |export ))["']?$/;
/** The text before a host with its port, or an image with its tag. */
const BEFORE_ADDRESS = /(?:[/@]|\bimage\W{1,3})$/;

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

/** @param before the text before the setting's name */
function isSecretName(name: string, before: string, head: string): boolean {
  if (name.startsWith("-")) return isSecretSetting(name);
  if (head === `${name}:` && BEFORE_ADDRESS.test(before)) return false;
  if (/--from-file[= ]["']?$/.test(before)) return false;
  return (
    isSecretSetting(name) ||
    WRITES_LITERALS.test(before) ||
    (head.endsWith("=") && isSecretVariable(name) && SETS_VARIABLE.test(before))
  );
}

function* settingSpans(text: string): Generator<Span> {
  let done = 0;
  for (const { 0: head, 1: flag, 2: key, 3: quote, index } of text.matchAll(SETTING)) {
    if (index < done) continue;
    const name = flag ?? key ?? "";
    const before = text.slice(Math.max(0, index - 400), index);
    if (!isSecretName(name, before, head)) continue;
    const from = index + head.length;
    const pattern = valuePattern(before, head, quote !== undefined);
    // Only a value's start decides, since the settings inside a skipped value are read again.
    const start = valueAt(text.slice(0, from + 100), from, pattern);
    if (isSwitch(name, text.slice(start.from, start.to)) || !isLiteral(text, start)) continue;
    const span = valueAt(text, from, pattern);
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
    ...[PASSWORD, LOGIN, LOGIN_AT_HOST, URL_PASSWORD, URL_TOKEN, PRIVATE_KEY].flatMap((one) =>
      groupSpans(text, one),
    ),
  ].filter((span) => isLiteral(text, span)),
];

/** The secret values in a file or other text, as they are written there. */
export const secretsInText = (text: string): readonly string[] => valuesAt(text, secretSpansInText(text));

export const hideSecretsInText = (text: string): string =>
  replaceSpans(text, secretSpansInText(text), () => HIDDEN);
