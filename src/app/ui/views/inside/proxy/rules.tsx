/** The path of a request: a Service's address, its rules and their backends. */
import type { ReactNode } from "react";
import type { ProxyPicture, RulesView, RuleView } from "../../../../../scene/inside/proxy-types";
import { insideMessages } from "../../../../i18n/inside";
import { Heading, useStation } from "../station";

function Rule({
  rule,
  total,
  round,
}: {
  readonly rule: RuleView;
  readonly total: number;
  readonly round: ProxyPicture["round"];
}): ReactNode {
  const words = insideMessages().proxy;
  const { ip, pod, node, state, isDead, isLit } = rule;
  const isRequest = round?.kind === "request";
  const { isReached } = useStation(isRequest ? "rule" : "rules");
  const end = useStation("pod");
  const isTaken = isRequest && isLit && end.isReached;
  return (
    <li data-lit={isLit && isReached} data-unwritten={isLit && !isReached && !isRequest}>
      <p className="box rule-box">
        <b>{words.share(total)}</b> <code>{ip}</code>
      </p>
      <i className="arrow" data-state={isTaken ? end.state : "ahead"} aria-hidden />
      <p className="box target" data-target={isDead ? "dead" : state} {...(isTaken && end.marks)}>
        <code title={pod}>{pod || ip}</code>
        <small>
          {state === "up" || state === "unknown" ? node && words.on(node) : words.problems[state](node)}
        </small>
      </p>
    </li>
  );
}

interface RulesProps {
  readonly service: string;
  readonly rules: RulesView | undefined;
  readonly round: ProxyPicture["round"];
}

export function Rules({ service, rules, round }: RulesProps): ReactNode {
  const { proxy: words, frame } = insideMessages();
  const request = round?.kind === "request" ? round : undefined;
  const address = useStation("address");
  const kernel = useStation(request ? "rule" : "rules");
  const isOver = useStation("pod").isReached || kernel.state === "failed";
  const { total = 0, rules: shown = [], isNodePort = true } = rules ?? {};
  const { title, term } = words.stations.address;
  // Until the new rules are written, the old ones share the requests.
  const share = round?.kind === "change" && !kernel.isReached ? round.before : total;
  return (
    <div className="packet-way">
      <div className="box sender" {...address.marks}>
        <Heading title={title} term={isNodePort ? term : words.fromHere} />
        {request && isOver && <span>{words.outcomes[request.outcome]}</span>}
      </div>
      <i className="arrow" data-state={address.state} aria-hidden />
      <div className="box kernel" {...(round && kernel.marks)}>
        <Heading {...words.stations.rules} />
      </div>
      {rules && (
        <p className="box matched">
          <code title={service}>{service}</code>
          <small>{isNodePort ? words.nodePort : words.clusterIp}</small>
          <small>{rules.address.replace(":", "\u200b:")}</small>
        </p>
      )}
      <ul aria-label={words.stations.rules.title}>
        {shown.map((rule) => (
          <Rule key={rule.ip} rule={rule} total={share} round={round} />
        ))}
        {total > shown.length && (
          <li>
            <small className="rule-box">{frame.more(total - shown.length)}</small>
          </li>
        )}
        {total === 0 && (
          <li>
            <p className="box rule-box" data-target="dead">
              {rules ? words.noTarget : words.count(0)}
            </p>
          </li>
        )}
      </ul>
    </div>
  );
}
