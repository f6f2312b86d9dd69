/** Calico's selectors: `app == 'web' && !has(canary)`. */
import { own } from "../kit/shared";

type Labels = Readonly<Record<string, string>>;
type Test = (labels: Labels) => boolean;

const TOKEN = /'[^']*'|"[^"]*"|[\w./-]+|==|!=|&&|\|\||\S/g;
/** High enough for real selectors, and low enough to prevent a stack overflow. */
const MAX_TOKENS = 1000;

const COMPARISONS: Readonly<Record<string, (value: string | undefined, given: string) => boolean>> = {
  "==": (value, given) => value === given,
  "!=": (value, given) => value !== given,
  contains: (value, given) => value?.includes(given) === true,
  starts: (value, given) => value?.startsWith(given) === true,
  ends: (value, given) => value?.endsWith(given) === true,
};

/** @returns undefined if the selector is invalid */
export function calicoSelector(text: string): Test | undefined {
  const tokens = [...(text.match(TOKEN) ?? [])];
  if (tokens.length === 0) return () => true;
  if (tokens.length > MAX_TOKENS) return undefined;
  let isWrong = false;
  const takes = (word: string): boolean => tokens[0] === word && tokens.shift() !== undefined;
  const expect = (word: string): void => void (isWrong ||= !takes(word));
  const literal = (): string => {
    const token = tokens.shift() ?? "";
    isWrong ||= !/^['"].*['"]$/s.test(token);
    return token.slice(1, -1);
  };
  const several = (sign: string, part: () => Test): readonly Test[] => {
    const parts = [part()];
    while (takes(sign)) parts.push(part());
    return parts;
  };
  const either = (): Test => {
    const parts = several("||", both);
    return (labels) => parts.some((test) => test(labels));
  };
  const both = (): Test => {
    const parts = several("&&", single);
    return (labels) => parts.every((test) => test(labels));
  };
  const compared = (key: string): Test => {
    const isNot = takes("not");
    if (takes("in")) {
      const values: string[] = [];
      expect("{");
      if (tokens[0] !== "}")
        do values.push(literal());
        while (takes(","));
      expect("}");
      return (labels) => values.some((value) => value === own(labels, key)) !== isNot;
    }
    const compare = own(COMPARISONS, tokens.shift() ?? "");
    isWrong ||= isNot || compare === undefined;
    takes("with");
    const given = literal();
    return (labels) => compare?.(own(labels, key), given) === true;
  };
  const single = (): Test => {
    if (takes("!")) {
      const inner = single();
      return (labels) => !inner(labels);
    }
    const word = tokens[0] === "(" ? "" : (tokens.shift() ?? "?");
    if (!takes("(")) return compared(word);
    const key = word === "has" ? (tokens.shift() ?? "") : "";
    isWrong ||= !["", "has", "all", "global"].includes(word);
    const inner: Test = word === "" ? either() : (labels) => word === "all" || own(labels, key) !== undefined;
    expect(")");
    return inner;
  };
  const test = either();
  return isWrong || tokens.length > 0 ? undefined : test;
}
