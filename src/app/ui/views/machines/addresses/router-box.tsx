/** The rules of the Ingress or route that a request is for, with the one that wins. */
import { Check, X } from "lucide-react";
import type { ReactNode } from "react";
import { addressMessages } from "../../../../i18n/addresses";
import { baseName } from "../../../../../shared/text/path";
import type { HttpRule } from "../../../../worker/protocol/protocol";
import { Card } from "../../shared/kit/card";
import type { Packet, Routing } from "./packet";
import { routerRows } from "./router-rows";

interface RouterBoxProps {
  readonly routing: Routing;
  readonly rules: readonly HttpRule[];
  readonly packet: Packet;
}

export function RouterBox({ routing, rules, packet }: RouterBoxProps): ReactNode {
  const { router, hop, isDecided, isIgnored } = routing;
  const words = addressMessages();
  const { rows, omitted } = routerRows(rules, hop);
  const isCurrent = !hop || packet.kind === "ingress";
  const failure = isIgnored ? words.ingress.ignored : isDecided && !hop?.object && words.ingress.noRule;
  const hasRivals = isDecided && rows.some(({ isShorter }) => isShorter);
  return (
    <Card
      className="hop-box"
      data-hop-box="ingress"
      data-ignored={isIgnored || undefined}
      aria-current={isCurrent ? "step" : undefined}
      isActing={isCurrent && !failure}
      isFailing={isDecided && (isIgnored || hop?.cause !== undefined)}
      isInactive={isIgnored}
    >
      <span className="rules-title">
        <b>
          {router?.api ?? hop?.api} {router && baseName(router.object)}
        </b>{" "}
        {hop && !isIgnored && (
          <span>
            {words.ingress.request} <b>{hop.requestHost + hop.requestPath}</b>
          </span>
        )}
      </span>
      {rows.map(({ site, backend, isWinner, isShorter }, at) => {
        const isMatched = isWinner && isDecided;
        const isRival = isShorter && isDecided;
        return (
          <Card
            key={at}
            className="rule-row"
            surface="inset"
            isActing={isMatched}
            data-http-rule={site}
            data-matched={isMatched || undefined}
            data-shorter-match={isRival || undefined}
          >
            <Check size="1em" aria-hidden />
            <code>{site}</code> {isRival && <span className="text-mut">{words.ingress.shorter} </span>}
            {isMatched && hasRivals && <b>{words.ingress.longest} </b>}
            {backend && <small>→ {backend}</small>}
            {isMatched && <span className="sr-only"> {words.matched}</span>}
          </Card>
        );
      })}
      {omitted > 0 && <small>{words.moreRules(omitted)}</small>}
      {failure && (
        <b className="unhealthy-sign">
          <X size="1em" strokeWidth={3} aria-hidden /> {failure}
        </b>
      )}
    </Card>
  );
}
