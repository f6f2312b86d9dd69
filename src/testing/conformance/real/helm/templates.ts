/** Generates the text of templates. Nothing depends on time, randomness or the order of a Go map. */
import { table } from "../../clients/differential/helm/table";
import type { Choices } from "./choices";
import { TEXTS } from "./values";

const TEXT_SOURCES = table(String.raw`
.Values.text ¦ .Values.text ¦ $.Values.text ¦ .Release.Name ¦ .Chart.Name ¦ .Chart.Version ¦ .Template.Name
(toString .Values.any) ¦ (include "shop.name" .) ¦ (.Files.Get "notes.txt") ¦ (tpl "{{ .Values.text }}!" .)
"a\tb\n" ¦ "\x41\101\u00e9\U0001F680" ¦ "\xc3\xa4" ¦ " \u00a0pad\u0085" ¦ ´raw\n "x"´ ¦ ´two⏎lines´ ¦ ""
`);

/** From text to text. `#` is a small number. */
const TEXT_STEPS = table(String.raw`
upper ¦ lower ¦ title ¦ untitle ¦ swapcase ¦ camelcase ¦ snakecase ¦ kebabcase ¦ initials ¦ nospace ¦ trim ¦ squote
trunc # ¦ trunc -# ¦ abbrev # ¦ abbrevboth # 1# ¦ substr 0 # ¦ substr 1 -1 ¦ wrap # ¦ wrapWith # "|" ¦ repeat 2
indent # ¦ nindent # ¦ trimAll "we" ¦ trimPrefix "G" ¦ trimSuffix "e" ¦ replace " " "-" ¦ replace "" "." ¦ cat "x"
b64enc ¦ b64enc | b64dec ¦ b32enc ¦ sha256sum ¦ sha1sum ¦ adler32sum ¦ len | toString ¦ base ¦ dir ¦ ext ¦ toJson
toYaml ¦ urlquery ¦ html ¦ js ¦ default "none" ¦ required "needed" ¦ splitList "" | join "/" ¦ splitList "," | last
printf "%s!" ¦ printf "%1#s" ¦ printf "%-1#s|" ¦ printf "%.#s" ¦ printf "%q" ¦ printf "%x" ¦ printf "%d" ¦ print 1 2
regexFind "[a-z]+" ¦ regexFind "^.{2}" ¦ regexQuoteMeta ¦ contains "e" | toString ¦ hasPrefix "G" | ternary "y" "n"
`);

const NUMBERS = table(String.raw`
.Values.count ¦ (int .Values.count) ¦ (len .Values.text) ¦ 3 ¦ -2 ¦ +4 ¦ 0 ¦ 010 ¦ 0o17 ¦ 0b101 ¦ 0xFF ¦ 1_000 ¦ 'a'
'\n' ¦ 'ö' ¦ 1.5 ¦ 2.0 ¦ .5 ¦ 1. ¦ 1e3 ¦ 1e-7 ¦ 0x1p4 ¦ 1000000 ¦ 1234567.5 ¦ 9007199254740993 ¦ "12"
`);

const NUMBER_STEPS = table(String.raw`
add # ¦ sub # ¦ mul # ¦ add1 ¦ max # ¦ min # ¦ int ¦ int64 ¦ float64 ¦ ceil ¦ floor ¦ addf 0.1 ¦ mulf 1.5 ¦ default #
toString ¦ typeOf ¦ toJson ¦ printf "%v" ¦ printf "%d" ¦ printf "%03d" ¦ printf "%.2f" ¦ printf "%s" ¦ printf "%o"
`);

const DATA = table(String.raw`
.Values.any ¦ .Values.any ¦ .Values.other ¦ .Values.list ¦ .Values.map ¦ .Values.map.a ¦ .Values.enabled
.Values.missing ¦ (.Values.missing).deep ¦ (index .Values.map "my-key") ¦ (index .Values.list 0) ¦ (first .Values.list)
(keys .Values.map | sortAlpha) ¦ (dict "a" .Values.any "b" 1) ¦ (list 1 "a" .Values.count) ¦ (uniq .Values.list)
(merge (dict "a" 1) .Values.map) ¦ (omit .Values.map "a") ¦ (hasKey .Values.map "c") ¦ (compact .Values.list)
(coalesce .Values.missing .Values.any 1) ¦ (toYaml .Values.map | fromYaml) ¦ (until 3) ¦ (not .Values.any)
(and .Values.enabled .Values.any) ¦ (or .Values.other .Values.text) ¦ (eq .Values.text "web") ¦ (empty .Values.any)
(gt (int .Values.count) 1) ¦ (.Files.Glob "*.txt").AsConfig ¦ (.Files.Lines "notes.txt") ¦ .Release.IsInstall
`);

const DATA_STEPS = table(String.raw`
quote ¦ toJson ¦ toJson | quote ¦ toYaml | nindent 4 ¦ toYaml | quote ¦ default "none" | quote ¦ kindOf
toString | quote
toPrettyJson | quote ¦ join "," | quote ¦ printf "%v" | quote ¦ printf "%s" | quote ¦ int
`);

const BAD_ACTIONS = table(String.raw`
.Values.any | default 'abc' ¦ .Values.my-key ¦ .Values.count+1 ¦ .Values.count + 1 ¦ Values.text ¦ .values.text
.Values.list[0] ¦ .Values.list.0 ¦ .Values.missing.deep ¦ .Values.text.deep ¦ .Release.name ¦ .Chart.name ¦ .Values.
.Values.text | ¦ | quote ¦ .Values.text || "a" ¦ .Values.count == 1 ¦ !.Values.enabled ¦ .Values.text quote ¦ nil
quote(.Values.text) ¦ (quote .Values.text ¦ quote .Values.text) ¦ "open ¦ “web” ¦ '' ¦ "\d+" ¦ "a" "b" ¦ "it\'s"
08 ¦ 1.2.3 ¦ 500m ¦ 0x ¦ 1__0 ¦ 99999999999999999999 ¦ $missing ¦ $x = 1 ¦ $my-name := 1 ¦ .Values.text | Upper
.Values.count | upper ¦ eq .Values.count 1 ¦ .Values.text | indent "2" ¦ include "missing" . ¦ include "shop.name"
template "shop.name" . | upper ¦ template "shop.name" ¦ required "set it" .Values.missing ¦ index .Values.list 9
.Values.map ¦ toYaml .Values.map ¦ toYaml .Values.list | indent 4 ¦ end ¦ else ¦ if .Values.enabled ¦ /* note */
{{ .Values.text }} ¦ .Values.text } ¦ .Values.text-  ¦ default .Values.any ¦ printf "%s-%s" .Values.text ¦ # note
.Values.text | "a" ¦ list 1, 2 ¦ div 1 0 ¦ len .Values.count ¦ .Values.text | b64dec ¦ .Files.Get ¦ .Values.text: 1
`);

/** `§` is the key, and `¤` is data. */
const BLOCKS = table(String.raw`
{{- if ¤ }}⏎  §: a⏎  {{- else if ¤ }}⏎  §: b⏎  {{- else }}⏎  §: c⏎  {{- end }}
{{- with ¤ }}⏎  §: {{ toJson . | quote }}⏎  {{- else }}⏎  §: none⏎  {{- end }}
{{- range $i, $item := .Values.list }}⏎  §-{{ $i }}: {{ $item | quote }}⏎  {{- end }}
{{- range $key, $value := .Values.map }}⏎  §-{{ $key }}: {{ toJson $value }}⏎  {{- end }}
§: "{{ range $i := until 4 }}{{ if eq $i 1 }}{{ continue }}{{ end }}{{ $i }}{{ end }}"
{{- $v := 1 }}{{ if ¤ }}{{ $v = 2 }}{{ end }}⏎  §: {{ $v }}
{{/* a note */}}⏎  §: {{ template "shop.name" . }} ¦ {{- /* two⏎lines */ -}}⏎{{ "\n" }}  §: {{ ¤ }}
§: |⏎    {{- .Files.Get "notes.txt" | nindent 4 }} ¦ §: {{ ¤⏎    | toJson }} ¦ # {{ ¤ | toJson }}
`);

const BAD_BLOCKS = table(String.raw`
{{ if ¤ -}}⏎  §: a⏎{{- end -}} ¦ {{-if ¤ }}{{ end }} ¦ {{ - if ¤ }}{{ end }} ¦ ⇥{{ if ¤ }}⏎  §: a⏎  {{ end }}
{{ if ¤ }}{{ elseif ¤ }}{{ end }} ¦ {{ if ¤ }}{{ endif }} ¦ {{ if }}{{ end }} ¦ {{ if ¤ }}{{ else }}{{ else }}{{ end }}
{{ with .Values.map }}§: {{ .Values.text }}{{ end }} ¦ {{ range .Values.list }}{{ .Release.Name }}{{ end }}
{{ range ¤ }}{{ end }} ¦ {{ range $x in .Values.list }}{{ end }} ¦ {{ if ¤ }}{{ $y := 1 }}{{ end }}{{ $y }}
{{ if ¤ and ¤ }}{{ end }} ¦ {{ if eq ¤ true }}{{ end }} ¦ {{ if not eq 1 2 }}{{ end }} ¦ {{ if ¤ }}{{ end if }}
{{/* open }} ¦ {{/* a */ }} ¦ §: {{ ¤ } ¦ §: { { ¤ } } ¦ §:{{ ¤ }} ¦ §: {{- ¤ }} ¦ §: "{{ ¤ | quote }}"
{{ if ¤ }}{{ define "inner" }}{{ end }}{{ end }} ¦ {{ define "shop.name" }}a{{ end }}
{{ with ¤ }}{{ else if 1 }}{{ end }}
`);

function steps(choices: Choices, all: readonly string[], max: number): string[] {
  return choices.several(0, max, () => choices.pick(all).replaceAll("#", () => String(choices.below(9))));
}

function pipeline(choices: Choices): readonly string[] {
  if (choices.errs(8)) return [choices.pick(BAD_ACTIONS)];
  const quote = choices.errs(15) ? [] : ["quote"];
  if (choices.percent(45)) {
    const source = choices.percent(40) ? `"${choices.pick(TEXTS)}"` : choices.pick(TEXT_SOURCES);
    return [source, ...steps(choices, TEXT_STEPS, 3), ...quote];
  }
  return choices.percent(40)
    ? [choices.pick(NUMBERS), ...steps(choices, NUMBER_STEPS, 2), ...quote]
    : [choices.pick(DATA), choices.pick(DATA_STEPS)];
}

function entry(choices: Choices, key: string): string {
  if (choices.percent(75)) return `${key}: {{ ${pipeline(choices).join(" | ")} }}`;
  return choices
    .pick(choices.errs(25) ? BAD_BLOCKS : BLOCKS)
    .replaceAll("§", key)
    .replaceAll("¤", () => choices.pick(DATA));
}

export const configMap = (name: string, entries: readonly string[]): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n${entries.map((one) => `  ${one}\n`).join("")}`;

export function templateFile(choices: Choices, name: string): string {
  const text = configMap(
    name,
    choices.several(1, 5, (i) => entry(choices, `k${i}`)),
  );
  return choices.percent(8) ? text.replaceAll("\n", "\r\n") : text;
}
