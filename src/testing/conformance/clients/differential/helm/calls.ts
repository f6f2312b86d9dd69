/** Calls of template functions, to compare with real Helm. */
import type { ParameterType } from "../../../../../tools/kubectl/print/template/signature";
import { ALIASES, SIGNATURES } from "../../../../../world/helm/functions/signatures";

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
