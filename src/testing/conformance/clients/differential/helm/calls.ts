/** Calls of template functions, to compare with real Helm. */
import type { ParameterType } from "../../../../../tools/kubectl/print/template/signature";
import { ALIASES, SIGNATURES } from "../../../../../world/helm/functions/signatures";
import { table } from "./table";

/** `.Values.int64` comes from `--set`. */
export const VALUES = "text: ab\nfloat: 3\nbool: true\nlist: [b, c]\nmap: {a: d}\n";

/** Calls with a random or time-dependent result. Only their errors are compared. */
export const VARYING = /\b(?:rand[A-Z]|shuffle|uuidv4|htpasswd|gen[A-Z]|now|ago|date|htmlDate)/;

/** Functions that are not simulated, or that take a time or a certificate, whose types are not. */
const UNCOMPARED =
  /^(?:bcrypt|buildCustomCert|derivePassword|..cryptAES|fromToml|dateModify|unixEpoch|toDate|gen)/;

/** Go has nil lists and maps, ignores a cycle in `toJson`, and has another error for `len` of a bare nil. */
const KNOWN_DIFFERENCES = /^(?:regexFindAll|unset nil|set .* .Values.map$|len nil|.Values.missing \| len)/;

const FITTING: Readonly<Record<ParameterType, string>> = {
  any: ".Values.list",
  bool: "true",
  float64: "0.5",
  int: "2",
  map: ".Values.map",
  slice: ".Values.list",
  string: '"a"',
};

const SAMPLES = [
  ..."text float int64 bool list map missing".split(" ").map((key) => `.Values.${key}`),
  "1",
  '"b"',
  "nil",
];

/** One argument too many, or one too few if there is no upper limit. */
export function wrongCounts(): string[] {
  return [...SIGNATURES.keys(), ...ALIASES.keys()].flatMap((name) => {
    const { fixed = [], rest } = SIGNATURES.get(ALIASES.get(name) ?? name) ?? {};
    const count = fixed.length + (rest === undefined ? 1 : -1);
    return count < 0 ? [] : [name + " 1".repeat(count)];
  });
}

export function callsByType(): string[] {
  return [...SIGNATURES].flatMap(([name, { fixed, rest }]) => {
    if (UNCOMPARED.test(name)) return [];
    const args = [...fixed, ...(rest === undefined ? [] : [rest])].map((type) => FITTING[type]);
    const written = args.flatMap((_, i) =>
      SAMPLES.map((sample) => [name, ...args.with(i, sample)].join(" ")),
    );
    const head = [name, ...args.slice(0, -1)].join(" ");
    return [...written, `.Values.missing | ${head}`, `.Values.float | ${head}`].filter(
      (call) => !KNOWN_DIFFERENCES.test(call),
    );
  });
}

export const EXPRESSIONS: readonly string[] = String.raw`
.Values.float | b64enc
.Values.int64 | b64enc
.Values.missing | b64enc
b64enc .Values.missing
b64enc 5
b64enc nil
.Values.float | toString | b64enc
.Values.map | nindent 4
.Values.map | toYaml | nindent
.Values.text | trunc 2.0
.Values.text | trunc 1.5
.Values.text | indent (add 1 1)
.Values.text | indent (add 1 1 | int)
.Values.text | indent (len .Values.list)
until .Values.float
until .Values.int64
until (int .Values.int64)
include "x"
include .Values.missing .
tpl .Values.map .
required .Values.missing
ternary 1 2 .Values.text
ternary 1 2 "true"
hasKey .Values.missing "a"
hasKey (.Values.missing) "a"
hasKey .Values.list "a"
get "a" "b"
first .Values.text
mustFirst .Values.missing
has 1 .Values.missing
slice "abc" 1
slice (list 1 2 3) 1 2
dig "a" "b" "none" .Values.map
dig "x" "b" "none" .Values.map
list (typeOf 1) (typeOf (add 1 1)) (typeOf .Values.int64) (typeOf .Values.float) (typeOf .Values.missing)
list (eq .Values.int64 4) (lt 3 .Values.int64) (index (until 5) .Values.int64) (printf "%03d" .Values.int64)
eq .Values.float 3
eq .Values.text 3
gt .Values.float 1
list (eq .Values.map nil) (ne .Values.missing "") (le 2 .Values.int64)
printf "%s-%d-%s-%v-%T" .Values.missing .Values.float 1 .Values.missing .Values.int64
list (fromJson "{a") (regexSplit "," "a,b,c" 2) (toToml (dict "a" .Values.float "b" 1))
list (has 4 (list .Values.int64)) (has 4 (list 4)) (empty (sub 1 1)) (default 5 (sub 1 1))
list (int "500m") (int "12") (int "1.0") (int "010") (int 2.9) (int true) (atoi "1.5") (float64 "1.5Gi")
list (add "1" 2.5) (max 1.5 2.5) (div -7 2) (mod -7 2) (mul 3000000000 3000000000 | toString)
list (addf 0.1 0.2) (mulf 1.1 3) (divf 1 3) (round 2.345 2) (round 2.5 0) (toDecimal "0644")
mod 1 0
list (dict "a" .Values.missing) (toString (dict "a" .Values.missing))
list (toString .Values.missing) (join "," (list 1 nil 2)) (toStrings "a") (title "a-b c")
merge (dict "a" "" "b" false "c" 1 "d" (dict "e" 0)) (dict "a" "x" "b" true "c" 2 "d" (dict "e" 1))
mergeOverwrite (dict "a" 1 "b" (dict "c" 1)) (dict "a" 0 "b" (dict "d" 2))
list (fromYaml "- a") (fromYamlArray "a: 1") (fromYaml "") (fromJson "[1]") (mustFromJson "[1]")
list (b32enc "hello!") (b32dec "NBSWY3DPEE======") (adler32sum "hello") hello (osBase "a/b") (trimall "a" "aba")
list (abbrev 5 "hello world") (abbrevboth 5 10 "1234 5678 9123") (substr 1 9 "abc") (splitn "," 2 "a,b,c")
substr 5 9 "abc"
list (duration "95") (durationRound "2h10m") (getHostByName "example.com")
eq (toDate "2006-01-02" "2024-02-29" | unixEpoch) "" | typeOf
eq (shuffle "aab" | splitList "" | sortAlpha | join "") "aab" | ternary 1 "x" | until
semverCompare "new" "1.0.0"
semver "new"
exists .Values "text"
list (upper .Chart.Home) (lower .Chart.Type) (first .Chart.Keywords) (len .Chart.Annotations)
.Files.Get 1
list (.Files.Lines "typo.txt") (upper .Capabilities.KubeVersion.String) (toRawJson (dict "a" "<&>\\u003c"))
toYamlPretty (dict "a" (list 1 (dict "b" (list "x")) (list 2)) "long" (repeat 30 "abc ") "lines" "a\nb")
.Capabilities.APIVersions.Has .Values.float
`
  .trim()
  .split("\n");

/** Constants of each kind, and mistakes that Go's lexer and parser report. */
export const SYNTAX: readonly string[] = table(String.raw`
'a' ¦ 'ö' ¦ '🚀' ¦ '\n' ¦ '\'' ¦ '"' ¦ '\"' ¦ '\xff' ¦ '\101' ¦ '\u00e9' ¦ 'abc' ¦ '' ¦ '\q' ¦ 'a ¦ '\na'
"\a\b\f\v\\\"" ¦ "\101\x41" ¦ "\xc3\xa4" ¦ "\xff" ¦ "\U0001F680" ¦ "\0" ¦ "\400" ¦ "\x4" ¦ "\ud800" ¦ "\'" ¦ "\." ¦ "a
´a\n⏎b´ ¦ ´a␍⏎b´ ¦ ´a ¦ "a⏎b" ¦ "a"b ¦ "a".b ¦ "a""long enough to be cut" ¦ “a” ¦ 1 € ¦ a€ ¦ "größer" | first
0 ¦ -0 ¦ +7 ¦ 017 ¦ 0_17 ¦ 0o17 ¦ 0O17 ¦ 0b11 ¦ -0X1f ¦ 0x_1E ¦ 1_000 ¦ 1_ ¦ 1__0 ¦ 08 ¦ 0b2 ¦ 0o8 ¦ 0x ¦ 0b ¦ 0b1.1
1. ¦ .5 ¦ -.5e1 ¦ 08.5 ¦ 1_0.2_5 ¦ 1_.5 ¦ 1E3 ¦ 1e-7 ¦ 1e ¦ 1e999 ¦ 0x1.8p1 ¦ 0x.8p0 ¦ 0x1.8 ¦ 0x1p ¦ - ¦ +. ¦ 1.2.3
5Gi
9223372036854775807 | toString ¦ -9223372036854775808 | quote ¦ 18446744073709551616 ¦ 1+2 ¦ 1-a ¦ 1 - 2 ¦ 1 * 2
.Values.my-key ¦ .Values.list[0] ¦ .Values.list.0 ¦ $a-b ¦ $a=1 ¦ .Values. ¦ .. ¦ .Values} ¦ .Values } ¦ a:b ¦ true.a
list 9007199254740993 (typeOf 9007199254740993) (add1 9007199254740993) (eq 9007199254740993 9007199254740992)
1 }}{{ if (not 1) and (not 2) }}{{ end ¦ 1 }}{{ with .Values.text }}{{ .Values.text }}{{ end
(1 ¦ 1) ¦ () ¦ 1 | ¦ | 1 ¦ 1 || 2 ¦ 1 | 2 ¦ 1, 2 ¦ !true ¦ 1 == 1 ¦ nil ¦ if ¦ quote end ¦ quote(1) ¦ list.a ¦ (1 |)
unknown 'abc' ¦ 1⏎| quote "a ¦ .Values.text 1 ¦ trunc 0x2 "abc" ¦ upper 0x2 ¦ 1 }}{{ $new = 2 ¦ 1 }}{{ $a, $b := 2
1 }}{{/* a ¦ 1 }}{{/* a */  ¦ 1 }}{{ /* a */ ¦ 1 }}{{-1 ¦ 1 }}{{ else ¦ 1 }}{{ end 1 ¦ 1 }}{{ break
1 }}{{ template 'a'
1 }}{{ if 1 }}{{ else }}{{ else ¦ 1 }}{{ with 1 }}{{ else if 1 }}{{ end ¦ 1 }}{{ if 1 }}{{ define "a" }}{{ end }}{{ end
1 }}{{ range $a, 1 ¦ 1 }}{{ range "a" }}{{ end ¦ 1 }}{{ define "a" }}1{{ end }}{{ define "a" }}2{{ end
`);

const TEXT_CALLS = table(String.raw`
upper ¦ lower ¦ title ¦ untitle ¦ swapcase ¦ camelcase ¦ snakecase ¦ kebabcase ¦ initials ¦ trim ¦ quote ¦ len
nospace | quote
trunc 3 ¦ trunc -2 ¦ substr 1 4 ¦ abbrev 6 ¦ abbrevboth 5 9 ¦ wrap 5 ¦ wrapWith 4 "|" ¦ trimAll "Gé🚀" ¦ replace "" "."
splitList "" ¦ b64enc ¦ b32enc ¦ b64dec ¦ sha1sum ¦ adler32sum ¦ urlquery ¦ js ¦ html ¦ toYaml ¦ lt "\uffff"
trunc 3 | quote ¦ trunc 3 | b64enc ¦ trunc 3 | upper ¦ trunc 3 | toYaml ¦ b64enc | b64dec
printf "%20s|%-6.3[1]q|%[1]x"
regexFind "^.{4}" ¦ regexMatch "^\\w+$" ¦ regexMatch "^\\pL+$" ¦ regexMatch "(?i)GRÖ" ¦ indent 1001 | len
`);

const TEXTS = table(String.raw`
Größe ¦ école à PARIS ¦ İı ΟΔΟΣ ᾳ ¦ ǆa ﬁn აბ ¦ 🚀ab 日本語 x ¦ \u00a0a\u3000b\u200b\ufeff ¦ it's <a>=(b)*!
HTTPServer2go ¦ _my--app_v2 Bld4Floor3rd ¦ a.-b 1A a+B ¦ __
`);

/** Each function for text, with texts whose bytes, characters and words differ. */
export const callsOnText = (): string[] => [
  ...TEXT_CALLS.map((call) => `list ${TEXTS.map((text) => `("${text}" | ${call})`).join(" ")}`),
  ...table(String.raw`
list (toYaml "a\u0085b") (trim "a\u0085") (index "ö" 1) (regexReplaceAll "." "ö🚀" "x") (regexSplit "" "ö🚀a" -1)
list (b64dec "/w==" | b64enc) (b64dec "YQ=")
printf "%05d|%+d|%x|%#o|%c|%q|%b|%.3d|% d" -42 1 255 8 246 246 5 7 1
printf "%s|%d|%5v|%!|%" .Values.list .Values.map true 1
printf "%.2f|%.0f|%08.3f|%e|%g|%.3g|%.2s" 0.125 2.5 -1.5 1234.5 1e21 1234.5 1234.5
`),
];
