import { expect, it } from "vitest";
import { evaluate } from "./arithmetic";

/** Expressions for `$((…))`, with their results in bash 5.2. */
const BASH_RESULTS = `
-7 / 2, -7 % 2, 7 % -2                    1
-7 / 2                                    -3
-7 % 2                                    -1
2 ** 3 ** 2                               512
-2 ** 2                                   4
(-1) ** 1000000000000                     1
2 ** 64                                   0
3 ** 50                                   6048575297968530377
9223372036854775807 + 1                   -9223372036854775808
99999999999999999999999                   200376420520689663
3232235876 & 4294967040                   3232235776
(1 << 40) | 1                             1099511627777
1 << 65                                   2
1 << -1                                   -9223372036854775808
-8 >> 1                                   -4
-9223372036854775808 / -1                 -9223372036854775808
~5 ^ 3                                    -7
5 & 3 | 4 ^ 1                             5
3 > 2 > 1                                 0
1 == 1 != 0                               1
1 && 0 || 1                               1
64#@_                                     4031
36#zZ                                     1295
16#Ff + 0xFF + 0777                       1021
++5 + - -5 + !5                           10
a = 5, a *= 2, a <<= 3, a ^= 3, a &= 90   82
x++ + ++x                                 2
n = m = 3, n + m                          6
1 ? 0 ? 3 : 4 : 5                         4
0 ? 1/0 : 2                               2
1 || 1/0                                  1
0 && (x = 5), x                           0
sum, self                                 9
1/0                                       1/0: division by 0 (error token is "0")
7 / -0 + 1                                7 / -0 + 1: division by 0 (error token is "-0 + 1")
2 ** -1                                   2 ** -1: exponent less than 0 (error token is "1")
2#102                                     2#102: value too great for base (error token is "2#102")
09 + 1                                    09: value too great for base (error token is "09")
65#1                                      65#1: invalid arithmetic base (error token is "65#1")
2#                                        2#: invalid integer constant (error token is "2#")
1 2                                       1 2: syntax error in expression (error token is "2")
1 +                                       1 +: syntax error: operand expected (error token is "+")
1 +* 2                                    1 +* 2: syntax error: operand expected (error token is "* 2")
5++                                       5++: syntax error: operand expected (error token is "+")
1 ? 2                                     1 ? 2: \`:' expected for conditional expression (error token is "2")
1 ? 2 :                                   1 ? 2 :: expression expected (error token is ":")
1 = 2                                     1 = 2: attempted assignment to non-variable (error token is "= 2")
0 && x = 5                                0 && x = 5: attempted assignment to non-variable (error token is "= 5")
1.5                                       1.5: syntax error: invalid arithmetic operator (error token is ".5")
(1                                        (1: missing \`)' (error token is "1")
odd                                       1 2: syntax error in expression (error token is "2")
me                                        me: expression recursion level exceeded (error token is "me")
`;

const rows = BASH_RESULTS.trim()
  .split("\n")
  .map((row) => [row.slice(0, 42).trim(), row.slice(42)] as const);

it.each(rows)("$((%s))", (expression, expected) => {
  const variables = new Map([
    ["sum", "two * two + 5"],
    ["self", "sum"],
    ["two", "2"],
    ["odd", "1 2"],
    ["me", "me"],
  ]);
  expect(String(evaluate(expression, variables))).toBe(expected);
});

it("aborts expressions that exceed the work or depth limit", () => {
  const names = Array.from({ length: 60 }, (_, i): [string, string] => [`v${i}`, `v${i + 1} + v${i + 1}`]);
  expect(evaluate("v0", new Map(names))).toMatch(/the expression exceeds Kubarium's step limit/);
  expect(evaluate(`${"(".repeat(5000)}1`, new Map())).toMatch(/expression recursion level exceeded/);
});
