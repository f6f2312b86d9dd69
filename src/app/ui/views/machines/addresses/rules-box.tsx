/** One machine's kernel rules for the drawn Service. */
import { TriangleAlert } from "lucide-react";
import { Fragment, type ReactNode } from "react";
import { addressMessages } from "../../../../i18n/addresses";
import { text } from "../../../../i18n/text";
import type { NodeAddresses, RuleGroup, RuleMatch } from "../../../../worker/protocol/protocol";
import { symbolMark } from "../../../core/navigation/entity-mark";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { Card, Value } from "../../shared/kit/card";
import { useHost, useSelected } from "../../shared/use-scene";
import { RuleAddress } from "./rule-address";
import { comparedRows, type ComparedRow } from "./rule-changes";

export const OutdatedSign = (): ReactNode => (
  <b className="outdated-sign">
    <TriangleAlert size="1em" aria-hidden /> {addressMessages().outdated}
  </b>
);

interface GroupProps {
  readonly group: RuleGroup;
  readonly match: RuleMatch | undefined;
}

function Row({ group, match, row }: GroupProps & { readonly row: ComparedRow }): ReactNode {
  const { target, state, change, isChanged = false } = row;
  const words = addressMessages();
  const [address = ""] = group.addresses;
  const verdict = target === "reject" || target === "drop" ? words.targets[target] : undefined;
  const isWritten = state !== "missing" && change !== "gone";
  const isMatched =
    isWritten && match?.address === address && (verdict ? !match.endpoint : match.endpoint === target);
  const percent = 100 / group.endpointCount;
  const share = verdict ? "" : percent < 1 ? `<${words.share(1)}` : words.share(Math.round(percent));
  const hook = isWritten ? "data-service-rule" : change ? "data-gone-rule" : "data-missing-rule";
  return (
    <Card
      className="rule-row"
      surface="inset"
      {...{ [hook]: `${address} ${target}`, change }}
      data-state={change === "gone" ? undefined : state}
      data-matched={isMatched || undefined}
      isActing={isMatched}
      isInactive={state === "missing"}
    >
      <RuleAddress className="rule-address" address={address} /> →{" "}
      {verdict ? (
        <span>{verdict}</span>
      ) : (
        <RuleAddress address={target} isFormer={state === "stale" || change === "gone"} />
      )}{" "}
      <small>
        <Value isChanged={isChanged}>
          {change === "gone" ? words.states.removed : state === "current" ? share : words.states[state]}
        </Value>
      </small>
      {isMatched && <span className="sr-only"> {words.matched}</span>}
    </Card>
  );
}

function Group({ group, match, before }: GroupProps & Pick<RulesBoxProps, "before">): ReactNode {
  const words = addressMessages();
  const [address = "", ...others] = group.addresses;
  return (
    <>
      <RuleAddress className="rule-heading" address={address} />
      {comparedRows(group, before).map((row) => (
        <Row key={row.target} group={group} match={match} row={row} />
      ))}
      {group.omittedRows > 0 && <small>{words.moreRules(group.omittedRows)}</small>}
      {group.local && <small>{words.local[group.local]}</small>}
      {others.length > 0 && (
        <small data-same-rules>
          {words.same}
          {others.slice(0, 2).map((other, at) => (
            <Fragment key={other}>
              {at > 0 && ","} <RuleAddress address={other} />
            </Fragment>
          ))}
          {others.length > 2 && ` ${words.moreAddresses(others.length - 2)}`}
        </small>
      )}
    </>
  );
}

interface RulesBoxProps {
  readonly node: NodeAddresses;
  /** The node in the step before. */
  readonly before: NodeAddresses | undefined;
  readonly service: string;
  readonly match: RuleMatch | undefined;
  /** Rules are actual state. */
  readonly isHidden: boolean;
  /** The request stops here. */
  readonly isCurrent: boolean;
  /** The request does not pass these rules, so one line is enough. */
  readonly isPassedBy: boolean;
  /** The address that a request from outside calls. The rules of other ports are then only counted. */
  readonly called: string | undefined;
}

const portOf = (address: string | undefined): string | undefined => address?.split(":").at(-1);

function Summary({ group }: Pick<GroupProps, "group">): ReactNode {
  const words = addressMessages();
  const target = group.rows.find(({ state }) => state !== "missing")?.target;
  if (!target) return <small>{words.states.missing}</small>;
  return (
    <>
      <RuleAddress className="rule-address" address={group.addresses[0] ?? ""} /> →{" "}
      {target === "reject" || target === "drop" ? (
        <span>{words.targets[target]}</span>
      ) : group.endpointCount > 1 ? (
        <span>{words.endpoints(group.endpointCount)}</span>
      ) : (
        <RuleAddress address={target} />
      )}
    </>
  );
}

export function RulesBox(props: RulesBoxProps): ReactNode {
  const { node, before, service, match, isHidden, isCurrent, isPassedBy, called } = props;
  const words = addressMessages();
  const { name, table, omittedAddresses } = node;
  const isSelected = useSelected("symbol", `rules/${name}`);
  const isPowered = useHost(name)?.powered;
  const reason = useCluster((state) => {
    const view = sceneOf(state)?.services[service];
    if (table !== "installed") return isPowered ? table : "off";
    return view?.clusterIP === "None" ? "headless" : view?.type === "ExternalName" ? "externalName" : "other";
  });
  const all = isHidden ? [] : node.groups;
  const passed = all.find(({ addresses }) => portOf(addresses[0]) === portOf(called));
  const groups = passed && !isSelected ? [passed] : all;
  const omitted = all.reduce(
    (sum, one) => sum + (groups.includes(one) ? 0 : one.addresses.length),
    omittedAddresses,
  );
  const isOutdated = node.isOutdated && !isHidden;
  const isFolded = isPassedBy && !isSelected;
  const none = <small>{words.empty[isHidden ? "hidden" : reason]}</small>;
  const more = !isHidden && !isFolded && omitted > 0 && <small>{words.moreAddresses(omitted)}</small>;
  const protocols = [...new Set(groups.map(({ protocol }) => protocol))].join(", ");
  return (
    <Card
      as="button"
      className="node-rules kernel-rules"
      isSelected={isSelected}
      aria-current={isCurrent ? "step" : undefined}
      data-entity={symbolMark("rules", name)}
      data-rules={name}
      data-rules-outdated={isOutdated || undefined}
      data-rules-folded={isFolded || undefined}
      title={text.stage.rulesOf(name)}
    >
      <span className="rules-title">
        <b>{words.rules}</b>{" "}
        {!isFolded ? (
          <small>{words.inKernel(protocols)}</small>
        ) : groups[0] ? (
          <Summary group={groups[0]} />
        ) : (
          none
        )}{" "}
        {passed && more} {isOutdated && <OutdatedSign />}
      </span>
      {!isFolded && (
        <>
          {groups.map((group) => (
            <Group key={group.addresses[0]} group={group} match={match} before={before} />
          ))}
          {groups.length === 0 && none}
          {!passed && more}
        </>
      )}
    </Card>
  );
}
