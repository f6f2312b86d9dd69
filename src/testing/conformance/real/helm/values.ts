/** Generates values files and `--set` flags. Templates can rely on the type of each key but `any` and `other`. */
import { table } from "../../clients/differential/helm/table";
import type { Choices } from "./choices";

export const TEXTS = table(String.raw`
web ¦ nginx:1.27 ¦ Hello World ¦ my-app_name ¦ HTTPServer2go ¦ firstName ¦ a,b,,c ¦ /var/log/app.log ¦ v1.2.3
Größe ¦ école à Paris ¦ İstanbul ΟΔΟΣ ¦ 日本語 text ¦ ok 🚀 go ¦ ǆ ﬁn ¦ it's <b>&</b> ¦ two  spaces ¦ 100% a+b=c
`);

const SCALARS = table(String.raw`
1 ¦ 0 ¦ -7 ¦ 8080 ¦ 1000000 ¦ 12345678901234567 ¦ 1.10 ¦ 0.5 ¦ 1e3 ¦ 0644 ¦ 0o17 ¦ 0x1F ¦ 1_000 ¦ +3 ¦ .5 ¦ 089 ¦ 1:30
true ¦ False ¦ yes ¦ No ¦ on ¦ OFF ¦ y ¦ null ¦ ~ ¦ Null ¦ "" ¦ "true" ¦ '080' ¦ 2024-01-15 ¦ 500m ¦ 1.2.3
'it''s' ¦ "a\tb\u00e9" ¦ a # note ¦ a#b ¦ "1.27"# pinned ¦ http://x:80/y ¦ [] ¦ {} ¦ [a, 1, no] ¦ {a: 1, b: [x]}
!!str 80 ¦ !!int '80' ¦ !!float 1 ¦ !!binary aGk= ¦ |⏎    one⏎    two ¦ >-⏎    one⏎    two⏎⏎    three ¦ |+⏎    kept⏎
one⏎    two ¦ " padded " ¦ {a:1} ¦ [a, b,]
`);

const BAD_SCALARS = table(String.raw`
a: b ¦ "open ¦ 'a'b' ¦ [a, b ¦ {{ .Release.Name }} ¦ *missing ¦ @home ¦ %d ¦ - a ¦ "C:\dir" ¦ ⇥1 ¦ 1⏎⇥ ¦ 1⏎ x: 2 ¦ .inf
`);

const EXTRAS = table(String.raw`
# a comment ¦ base: &base {a: 1, b: 2}⏎other:⏎  <<: *base⏎  a: 3 ¦ base: &base {a: 1}⏎other:⏎  a: 3⏎  <<: *base
other:⏎- name: a⏎  port: 1⏎- name: b ¦ other:⏎  80: http⏎  true: x⏎  my-key: z ¦ other: ¦ global:⏎  env: test
db:⏎  enabled: false ¦ db:⏎  enabled: true⏎  size: 2 ¦ db:⏎  size: null ¦ tags:⏎  store: false ¦ ---⏎other: second
`);

const BAD_EXTRAS = table(String.raw`
db: false ¦ db: [a] ¦ other:⏎⇥a: 1 ¦ other:1 ¦ - item ¦ text: again ¦ other:⏎    a: 1⏎  b: 2 ¦ global: 1 ¦ map: text
`);

const scalar = (choices: Choices): string =>
  choices.pick(choices.errs(5) ? BAD_SCALARS : choices.percent(80) ? SCALARS : TEXTS);

/** @param share the percentage of the keys that the file sets */
export function valuesFile(choices: Choices, share: number): string {
  const entries = [
    `text: ${choices.pick(TEXTS)}`,
    `count: ${choices.pick([0, 1, 3, 80, 2.5, 1_000_000])}`,
    `enabled: ${choices.pick(["true", "false", "yes", "off", '"false"'])}`,
    `any: ${scalar(choices)}`,
    `list:${choices.several(1, 3, () => `\n  - ${scalar(choices)}`).join("")}`,
    `map:${choices.several(1, 3, (i) => `\n  ${"bac"[i]}: ${scalar(choices)}`).join("")}`,
  ].filter(() => choices.percent(share));
  const extras = choices.several(0, 2, () => choices.pick(choices.errs(10) ? BAD_EXTRAS : EXTRAS));
  const text = `${choices.percent(10) ? "---\n" : ""}${[...entries, ...extras].join("\n")}\n`;
  return choices.percent(8) ? text.replaceAll("\n", "\r\n") : text;
}

const KEYS = table(String.raw`
any ¦ any ¦ enabled ¦ count ¦ other ¦ map.a ¦ map.new.deep ¦ list[0] ¦ list[2] ¦ new[1].name ¦ new[0][1] ¦ map.a\.b
db.enabled ¦ db.size ¦ global.env ¦ tags.store ¦ map.my-key
`);
const BAD_KEYS = table(String.raw`
a..b ¦ .a ¦ a. ¦ list[-1] ¦ list[x] ¦ list[0 ¦ list[] ¦ list[70000] ¦ text.a ¦ map[0] ¦ list.a ¦ db ¦ text ¦ a b ¦ a,b
`);
const SETTINGS = table(String.raw`
1 ¦ 0 ¦ -5 ¦ +3 ¦ 007 ¦ 1.5 ¦ 1e3 ¦ 1234567890123456 ¦ 9007199254740993 ¦ 99999999999999999999 ¦ true ¦ False ¦ TRUE
no ¦ null ¦ Null ¦ web ¦ Größe ¦ a b ¦ a=b ¦ a\,b ¦ {a,b} ¦ {1,true,null} ¦ {} ¦ [] ¦ [a] ¦ "quoted" ¦ a\\b ¦ 0x10
`);
const BAD_SETTINGS = table(String.raw`a,b ¦ {a,b ¦ {a}b ¦ a, ¦ {a: 1} ¦ [a,b] ¦ a\ ¦ ,`);
const JSON_SETTINGS = table(String.raw`1 ¦ 1.0 ¦ "a" ¦ null ¦ [1,"b"] ¦ {"a":{"b":null}} ¦ true ¦ {}`);

export function setFlag(choices: Choices): readonly string[] {
  const flag = choices.percent(70) ? "--set" : choices.pick(["--set-string", "--set-json", "--set-literal"]);
  const assignments = choices.several(1, 2, () => {
    const key = choices.pick(choices.errs(12) ? BAD_KEYS : KEYS);
    const settings = choices.errs(10) ? BAD_SETTINGS : flag === "--set-json" ? JSON_SETTINGS : SETTINGS;
    return choices.errs(3) ? key : `${key}=${choices.percent(5) ? "" : choices.pick(settings)}`;
  });
  return [flag, assignments.join(",")];
}
