/** Summarizes cluster health as short phrases. */
import type { HealthView, TrafficView } from "../scene/model/health";
import type { HostView } from "../scene/model/hosts";
import { isComponent } from "../shared/contracts/components";
import { afterFirst } from "../shared/text/path";
import { text } from "./text";

export interface HealthFact {
  readonly tone: "good" | "warn" | "bad";
  readonly words: string;
}

const tone = (have: number, all: number): HealthFact["tone"] => (have >= all ? "good" : "warn");

type ClusterHealth = Readonly<{ health: HealthView; traffic: TrafficView }>;

/** Ignores failure rates of up to 0.5%. */
export const isTrafficFailing = ({ okShare }: TrafficView): boolean => okShare >= 0 && okShare < 0.995;

/** With `truth`, includes actual state that the cluster has not noticed. */
export function healthFacts(
  { health, traffic }: ClusterHealth,
  truth: boolean,
  { health: words } = text,
): HealthFact[] {
  const { etcdUp, etcdTotal, writes, nodesReady, nodesTotal, nodesReallyDown, podsReady, podsWanted } =
    health;
  const hidden = truth && nodesReallyDown > 0;
  return [
    {
      tone: writes === "no-quorum" ? "bad" : tone(etcdUp, etcdTotal),
      words: words.etcd(etcdUp, etcdTotal),
    },
    writesFact(health, words),
    {
      tone: hidden ? "warn" : tone(nodesReady, nodesTotal),
      words: hidden ? words.reallyDown(nodesReady, nodesReallyDown) : words.nodes(nodesReady, nodesTotal),
    },
    { tone: tone(podsReady, podsWanted), words: words.pods(podsReady, podsWanted) },
    ...Object.entries(words.faults)
      .filter(([name]) => truth && health.faults?.some(({ fault }) => fault === name))
      .map(([, words]) => ({ tone: "bad", words }) as const),
    ...(isTrafficFailing(traffic) ? [{ tone: "bad", words: usersText(traffic, words) } as const] : []),
  ];
}

/** Describes the components that are not running; undefined if all are. */
export function downComponentsText(hosts: readonly HostView[]): string | undefined {
  const down = hosts.flatMap(({ processes }) =>
    processes.filter(({ name, alive }) => !alive && isComponent(name)),
  );
  if (down.length > 1) return text.health.componentsDown(down.length);
  return down[0] && text.health.componentDown(down[0].name, down[0].host);
}

/** The problems; without any, the warning about components that are `down`, or else a single word. */
export function summarizeHealthFacts(facts: readonly HealthFact[], down?: string): HealthFact[] {
  const problems = facts.filter((fact) => fact.tone !== "good");
  if (problems.length > 0) return problems;
  return [down ? { tone: "warn", words: down } : { tone: "good", words: text.health.healthy }];
}

function writesFact({ writes, writeTime = 0 }: HealthView, words: typeof text.health): HealthFact {
  if (writes !== "ok") return { tone: writes === "electing" ? "warn" : "bad", words: words.writes[writes] };
  if (writeTime > 0) return { tone: "warn", words: words.slowWrites((writeTime / 1e6).toFixed(1)) };
  return { tone: "good", words: words.writes.ok };
}

function usersText({ shutOutBy }: TrafficView, words: typeof text.health): string {
  const names = shutOutBy.map(afterFirst);
  return names.length === 0 ? words.users : words.shutOut(names.join(", "));
}

/** All facts as one string, for screen readers. */
export const healthSentence = (clusterHealth: ClusterHealth, truth: boolean, words = text): string =>
  healthFacts(clusterHealth, truth, words)
    .map(({ words }) => words)
    .join(" · ");
