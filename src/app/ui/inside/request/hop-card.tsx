/** The content of a stop's card: the packet's addresses, the hop's facts, and the field to check after a failure. */
import { Fragment, type ReactNode } from "react";
import { insideMessages } from "../../../i18n/inside";
import { withShortNames } from "../../../i18n/short-names";
import type { FieldToCheck } from "../../../../shared/contracts/request-trace";
import { useCluster } from "../../store/cluster-store";
import type { RequestStop } from "./request-stops";

interface AddressProps {
  readonly label: "from" | "to";
  readonly before: string;
  readonly after: string;
  readonly note: string | undefined;
  readonly owner: string;
}

function Address({ label, before, after, note, owner }: AddressProps): ReactNode {
  const isChanged = before !== after;
  return (
    <>
      <dt>{insideMessages().request.rows[label]}</dt>
      <dd data-address={label} data-changed={isChanged}>
        <code>{before}</code>
        {!isChanged && owner && (
          <>
            {" "}
            <small>{owner}</small>
          </>
        )}
        {isChanged && (
          <>
            {" → "}
            <mark>{after}</mark> <small>{note}</small>
          </>
        )}
      </dd>
    </>
  );
}

interface HopCardProps {
  readonly stop: RequestStop;
  readonly owners: ReadonlyMap<string, string>;
  readonly check: FieldToCheck | undefined;
}

export function HopCard({
  stop: { before, after, fromNote, toNote, facts },
  owners,
  check,
}: HopCardProps): ReactNode {
  const { rows } = insideMessages().request;
  const short = withShortNames(useCluster(({ config }) => config));
  const ownerOf = (address: string): string => short(owners.get(address) ?? "");
  return (
    <dl>
      <Address
        label="from"
        before={before.source}
        after={after.source}
        note={fromNote}
        owner={ownerOf(after.source)}
      />
      <Address
        label="to"
        before={before.destination}
        after={after.destination}
        note={toNote}
        owner={ownerOf(after.destination)}
      />
      {facts.map(
        ([label, value], at) =>
          value && (
            <Fragment key={at}>
              <dt>{rows[label]}</dt>
              <dd data-fact={label}>{label === "body" ? value : short(value)}</dd>
            </Fragment>
          ),
      )}
      {check && (
        <>
          <dt>{rows.check}</dt>
          <dd data-check={check.field}>
            {check.kind} {check.name}: <mark>{check.field}</mark>
          </dd>
        </>
      )}
    </dl>
  );
}
