/** `iptables` commands on user-defined rules: -A, -I, -D, -C, -N, -X, -P, -F. */
import { deepEqual } from "../../../../shared/data/deep-equal";
import type { Host } from "../../../../machine/kernel/host";
import { tablesOn } from "../../../../kubernetes/node/kube-proxy/chains";
import { emptyChain, type Chain, type Chains } from "./own-rules";
import { readRule, type Rule } from "./rule";

/** An error message and exit code. */
export type Refusal = readonly [why: string, code: number];

export const NO_CHAIN: Refusal = ["No chain/target/match by that name.", 1];
export const PROXY_RULES: Refusal = ["removing kube-proxy's rules is not simulated in Kubarium", 1];
const NO_RULE: Refusal = ["Bad rule (does a matching rule exist in that chain?).", 1];
const MAX_RULES = 1000;
const TARGETS = /^(?:ACCEPT|DROP|REJECT|RETURN|LOG)$/;

interface ChangeRequest {
  readonly host: Host;
  readonly chains: Chains;
  /** The chain name, or "" if none was specified. */
  readonly name: string;
  readonly words: readonly string[];
}

type Change = (request: ChangeRequest) => Refusal | undefined;

/** Counts kube-proxy's rules in the chain. */
const ofProxy = ({ host, name }: ChangeRequest): number =>
  tablesOn(host)?.filter.filter(({ chain }) => chain === name).length ?? 0;

/** Wraps a command that takes a rule and an optional rule number. */
const withRule =
  (
    change: (
      chain: Chain,
      rule: Rule,
      number: number | undefined,
      request: ChangeRequest,
    ) => Refusal | undefined,
  ): Change =>
  (request) => {
    const { chains, name, words } = request;
    const number = /^\d+$/.test(words[0] ?? "") ? Number(words[0]) : undefined;
    const rule = readRule(words.slice(number === undefined ? 0 : 1));
    if (!rule.ok) return [rule.error, 2];
    const chain = chains.get(name);
    const [target = "RETURN"] = rule.value.jump;
    const isKnown = TARGETS.test(target) || (chains.has(target) && chains.get(target)?.policy === undefined);
    return chain === undefined || !isKnown ? NO_CHAIN : change(chain, rule.value, number, request);
  };

const isFull = (chains: Chains): boolean =>
  Array.from(chains.values()).reduce((sum, { rules }) => sum + rules.length + 1, 0) >= MAX_RULES;
const FULL: Refusal = [`Kubarium supports at most ${MAX_RULES} custom rules and chains per machine.`, 1];

function insert(chain: Chain, rule: Rule, number: number, request: ChangeRequest): Refusal | undefined {
  const between = ofProxy(request);
  if (number < 1 || number > chain.rules.length + between + 1) return ["Index of insertion too big.", 1];
  if (isFull(request.chains)) return FULL;
  const isEarly = number <= chain.early + 1;
  chain.rules.splice(isEarly ? number - 1 : Math.max(chain.early, number - 1 - between), 0, rule);
  if (isEarly) chain.early++;
  return undefined;
}

function remove(
  chain: Chain,
  rule: Rule,
  number: number | undefined,
  request: ChangeRequest,
): Refusal | undefined {
  const between = ofProxy(request);
  if (number !== undefined && number > chain.early && number <= chain.early + between) return PROXY_RULES;
  const at =
    number === undefined
      ? chain.rules.findIndex((one) => deepEqual(one, rule))
      : number - 1 - (number > chain.early ? between : 0);
  if (chain.rules[at] === undefined)
    return number === undefined ? NO_RULE : ["Index of deletion too big.", 1];
  chain.rules.splice(at, 1);
  if (at < chain.early) chain.early--;
  return undefined;
}

function removeChains({ chains, name }: ChangeRequest): Refusal | undefined {
  const named = Array.from(chains).filter(
    ([one, { policy }]) => policy === undefined && [one, ""].includes(name),
  );
  if (name !== "" && named.length === 0) return NO_CHAIN;
  const targets = new Set(
    Array.from(chains.values()).flatMap(({ rules }) => rules.map(({ jump }) => jump[0])),
  );
  if (named.some(([one]) => targets.has(one))) return ["Too many links.", 1];
  if (named.some(([, { rules }]) => rules.length > 0)) return ["Directory not empty.", 1];
  for (const [one] of named) chains.delete(one);
  return undefined;
}

/** Keyed by option letter. */
export const CHANGES: Readonly<Record<string, Change>> = {
  A: withRule((chain, rule, _, request) =>
    insert(chain, rule, chain.rules.length + ofProxy(request) + 1, request),
  ),
  I: withRule((chain, rule, number, request) => insert(chain, rule, number ?? 1, request)),
  D: withRule(remove),
  C: withRule(({ rules }, rule) => (rules.some((one) => deepEqual(one, rule)) ? undefined : NO_RULE)),
  N({ chains, name }) {
    if (name === "") return ['option "-N" requires an argument', 2];
    if (chains.has(name) || TARGETS.test(name)) return ["Chain already exists.", 1];
    return isFull(chains) ? FULL : void chains.set(name, emptyChain());
  },
  X: removeChains,
  P({ chains, name, words: [policy] }) {
    const chain = chains.get(name);
    if (chain?.policy === undefined) return ["Bad built-in chain name.", 1];
    if (policy !== "ACCEPT" && policy !== "DROP") return ["Bad policy name.", 1];
    chain.policy = policy;
    return undefined;
  },
  F(request) {
    const { chains, name } = request;
    if (!chains.has(name) && ofProxy(request) > 0) return PROXY_RULES;
    if (name !== "" && !chains.has(name) && !name.startsWith("KUBE-")) return NO_CHAIN;
    for (const [one, { policy }] of chains) if ([one, ""].includes(name)) chains.set(one, emptyChain(policy));
    return undefined;
  },
  Z: () => undefined,
};
