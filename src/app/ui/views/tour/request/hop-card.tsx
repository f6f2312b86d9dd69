/** The content of a stop's card: the packet's addresses, the hop's facts, and the field to check after a failure. */
import { clsx } from "clsx";
import { Fragment, type ReactNode } from "react";
import { insideMessages } from "../../../../i18n/inside";
import { withShortNames } from "../../../../i18n/short-names";
import type { FieldToCheck } from "../../../../../shared/contracts/request-trace";
import { useCluster } from "../../../core/scene/cluster-store";
import type { RequestStop } from "./request-stops";

const ROWS = clsx(
  "grid w-full grid-cols-[auto_1fr] items-baseline gap-x-[0.8em] gap-y-[0.15em]",
  "[&_dd]:line-clamp-4 [&_dd]:font-medium [&_dd]:wrap-anywhere [&_dd]:whitespace-pre-line",
  "[&_dd]:data-[fact=body]:line-clamp-2",
  "[&_:is(code,mark)]:font-mono [&_dd>*]:inline-block [&_dd>*]:text-smaller [&_small]:font-normal",
  "[&_mark]:bg-transparent [&_mark]:font-bold [&_mark]:text-gold",
);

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
    <dl className={ROWS}>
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
