import { expect, it } from "vitest";
import { celProblem, celValue } from "./cel";
import { schemaRuleProblems } from "./rule-check";

const OBJECT = {
  metadata: { name: "web", labels: { app: "web", "app.kubernetes.io/part-of": "shop" } },
  spec: {
    replicas: 7,
    "x-y": 1,
    template: {
      spec: {
        containers: [
          { name: "web", image: "registry.example.com/web:1.2", resources: { limits: { cpu: "500m" } } },
          { name: "log", image: "busybox" },
        ],
      },
    },
  },
};
const scope = (name: string): unknown => (name === "object" ? OBJECT : undefined);

it.each([
  ["object.spec.replicas <= 5", false],
  ["object.spec.replicas / 2 == 3 && 7.0 / 2.0 == 3.5 && -7 % 3 == -1", true],
  ["'app' in object.metadata.labels && object.metadata.labels['app'] == \"web\"", true],
  ["has(object.spec.paused) ? object.spec.paused : 'no'", "no"],
  ["object.spec.template.spec.containers.all(c, c.image.startsWith('registry.example.com/'))", false],
  ["{'a': 1, 'b': 2}.all(k, v, v > 0 && k != '')", true],
  ["[5, 1].exists(i, v, i == v) && [5, 1].existsOne(i, v, v > i)", true],
  ["[5, 6].transformList(i, v, i > 0, v + i) == [7]", true],
  ["{'a': 1}.transformMap(k, v, v + 1) == {'a': 2}", true],
  ["object.spec.template.spec.containers.exists(c, c.name == 'log')", true],
  ["object.spec.template.spec.containers.filter(c, has(c.resources)).map(c, c.name)", ["web"]],
  [
    "object.spec.template.spec.containers.map(c, c.name != 'log', c.image)[0]",
    "registry.example.com/web:1.2",
  ],
  ["object.metadata.name.matches('^w[a-z]+$') && !object.metadata.name.contains('x')", true],
  ["size(object.spec.template.spec.containers) == 2 && 'ab'.size() == 2", true],
  ["object.spec.?strategy.?type.orValue('none')", "none"],
  ["object.metadata.labels[?'app'].orValue('')", "web"],
  ["object.spec.x__dash__y", 1],
  ["[?object.?nothing, 1, ?object.spec. ?x__dash__y, ?[2][ ?0]]", [1, 1, 2]],
  ["{?'a': object.?nothing, ?'b': object.metadata.?name}", { b: "web" }],
  ["true ?.5 / 2.0 : 1.0", 0.25],
  [".object.spec.x__dash__y == 1U && r'\\' + 'a' == '\\\\a'", true],
  [
    "Object{metadata: Object.metadata{labels: {'a': object.metadata.name}}}",
    { metadata: { labels: { a: "web" } } },
  ],
  [
    "cidr('10.96.0.0/16').containsCIDR('10.96.1.0/24') && !cidr('10.96.0.0/16').containsCIDR('10.0.0.0/8')",
    true,
  ],
  [
    "cidr('2001:db8::/64').containsIP(ip('2001:db8::7')) && !isIP('10.0.0') && ip('127.0.0.1').isLoopback()",
    true,
  ],
  ["string(cidr('10.1.0.0/16').ip()) + ' ' + string(cidr('10.1.0.0/16').prefixLength())", "10.1.0.0 16"],
  ["quantity('500m').isLessThan(quantity('1')) && quantity('1Gi').isGreaterThan(quantity('900Mi'))", true],
  ["duration('90s') > duration('1m') && type(1) == int && type('') == string", true],
  ["object.nothing.there == 1 || true", true],
  ["[1, 2] + [3] == [1, 2, 3] && {'a': 1}.a == 1 && [3, 1].min() == 1", true],
  ["'%s has %d'.format([object.metadata.name, 2]) + r'\\d' + '\\n'", "web has 2\\d\n"],
])("%s is %j", (text, value) => expect(celValue(text, scope)).toEqual({ ok: true, value }));

it.each([
  ["object.spec.paused", "no such key: paused"],
  ["[1][2]", "index out of bounds: 2"],
  ["1 / 0", "division by zero"],
  ["object.spec.replicas + 'a'", "found no matching overload for '_+_' applied to '(int, string)'"],
  ["object.spec.replicas && true", "no such overload"],
])("%s fails with %s", (text, error) => expect(celValue(text, scope)).toEqual({ ok: false, error }));

it.each([
  ["object.spec.replicas <= 5", undefined],
  ["object.items.all(i, i > 1)", undefined],
  ["objekt.spec", "undeclared reference to 'objekt' (in container '')"],
  ["object.items.all(i, v, v > i)", undefined],
  ["i.all(i, i > 1)", "undeclared reference to 'i'"],
  ["object.spec.replicas <=", "Syntax error: mismatched input '<EOF>' expecting an expression"],
  ["object.spec = 1", "Syntax error: token recognition error at: '='"],
])("checking %s reports %s", (text, problem) => {
  const found = celProblem(text, ["object"]);
  if (problem === undefined) expect(found).toBeUndefined();
  else expect(found).toContain(problem);
});

function problemsOf(rule: string): readonly string[] {
  const title = { type: "string", maxLength: 99 };
  const pages = { type: "array", maxItems: 9, items: { type: "object", properties: { note: title } } };
  const properties = {
    width: { type: "integer" },
    port: { type: "string", "x-kubernetes-int-or-string": true },
    books: { type: "array", maxItems: 99, items: { type: "object", properties: { title, pages } } },
    rows: { type: "array", items: { type: "array", items: { type: "integer" } } },
    words: { type: "array", items: { type: "string" } },
  };
  const schema = { type: "object", properties, "x-kubernetes-validations": [{ rule }] };
  return schemaRuleProblems(schema, "").map(({ message }) => message);
}

it.each([
  ["self.width == true", "found no matching overload for '_==_' applied to '(int, bool)'"],
  ["self.books.exists(book, book.author == 'x')", "undefined field 'author'"],
  ["has(self)", "invalid argument to has() macro"],
  ["self.rows.all(row, row.all(one, one == 5))", "estimated rule cost exceeds budget"],
  ["self.words.all(word, word.contains('x'))", "estimated rule cost exceeds budget"],
])("rejects the rule %s", (rule, problem) =>
  expect(problemsOf(rule)).toEqual([expect.stringContaining(problem)]),
);

it.each([
  "self.books.all(book, book.title.contains('x')) && self.metadata.name != '' && self.width < 1.5",
  "self.port == 80",
  "self.books.all(x, x.pages.all(i, x, x.note != ''))",
  "self.books.all(x, x.pages[?0].optMap(x, x.note).hasValue())",
  "self.words.all(word, word.contains(''))",
  "google.protobuf.Duration{seconds: 1} == duration('1s')",
])("accepts the rule %s, like a real server", (rule) => expect(problemsOf(rule)).toEqual([]));

it.each(["true ? true : ", "1 + ", "!", "("])("rejects %j repeated beyond the recursion limit", (part) =>
  expect(problemsOf(`${part.repeat(20_000)}true`)).toEqual([expect.stringContaining("Syntax error")]),
);

it("accepts a very long chain of ||", () => {
  const rule = `${"1 == 2 || ".repeat(9000)}true`;
  expect(problemsOf(rule)).toEqual([]);
  expect(celValue(rule, scope)).toEqual({ ok: true, value: true });
});
