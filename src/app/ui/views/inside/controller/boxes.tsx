/** Contents of the stations of a controller's round. */
import type { ReactNode } from "react";
import { NameChip } from "../../../core/components/chip";
import type {
  CachedObjectView,
  ControllerPicture,
  InformerView,
  SyncView,
} from "../../../../../scene/inside/controller-types";
import type { AddressDiff } from "../../../../../shared/contracts/address-diff";
import { insideMessages } from "../../../../i18n/inside";
import { phraseText } from "../../../../i18n/views";
import { Value } from "../../shared/kit/card";
import { Squares, TruncatedList } from "../lists";
import { useIsPlain, useShowsDetails } from "../station";
import { hasFailed, marksNodeNotReady } from "./stations";

interface SyncProps {
  readonly sync: SyncView;
}

/** A long kind wraps between its words. */
const Kind = ({ kind }: { readonly kind: string }): ReactNode => (
  <small>{kind.split(/(?<=[a-z])(?=[A-Z])/).flatMap((word, at) => [word, <wbr key={at} />])}</small>
);

function CachedObject({ object: { kind, name, fields } }: { readonly object: CachedObjectView }): ReactNode {
  const isPlain = useIsPlain();
  const shown = fields?.slice(0, 2).filter(({ was }) => !isPlain || was !== undefined);
  return (
    <div className="object">
      <Kind kind={isPlain && kind === "Lease" ? insideMessages().plain.heartbeat : kind} />
      <b className="truncate" title={name}>
        {name}
      </b>
      {shown?.map((field) => (
        <span key={field.name}>
          {field.name}:{" "}
          {field.was === undefined ? (
            field.value
          ) : (
            <>
              <s>{field.was}</s> <Value isChanged>{field.value}</Value>
            </>
          )}
        </span>
      )) ?? <em>{insideMessages().controller.notThere}</em>}
    </div>
  );
}

type MissedWrite = NonNullable<InformerView["missed"]>;

/** The fields of `object` that `other` lacks or has with another value, as text. */
function differenceText(object: CachedObjectView, other: CachedObjectView): string {
  const different = object.fields?.filter(
    ({ name, value }) => !other.fields?.some((field) => field.name === name && field.value === value),
  );
  if (!different) return insideMessages().controller.notThere;
  return different
    .slice(0, 2)
    .map(({ name, value }) => `${name}: ${value}`)
    .join(", ");
}

/** etcd's version of an object that is stale in the cache. */
export function StoredObject({ missed: { stored, cached } }: { readonly missed: MissedWrite }): ReactNode {
  const words = insideMessages().controller;
  return (
    <span className="stored-object">
      {words.inEtcd(stored.kind, stored.name)} <em>{differenceText(stored, cached) || words.newer}</em>
    </span>
  );
}

export function StaleObject({ missed: { stored, cached } }: { readonly missed: MissedWrite }): ReactNode {
  return (
    <div className="object" data-stale>
      <Kind kind={cached.kind} />
      <b className="truncate" title={cached.name}>
        {cached.name}
      </b>
      <span className="bad">{differenceText(cached, stored)}</span>
      <strong>{insideMessages().controller.outOfDate}</strong>
    </div>
  );
}

export function CacheBox({ sync: { copies: cached, members, memberCount, revision } }: SyncProps): ReactNode {
  const words = insideMessages().controller;
  const showsDetails = useShowsDetails();
  const sets = members
    .filter(({ replicas }) => replicas !== undefined)
    .toSorted((a, b) => (b.replicas ?? 0) - (a.replicas ?? 0));
  return (
    <>
      {cached.map((object) => (
        <CachedObject key={object.kind} object={object} />
      ))}
      {memberCount !== undefined && (
        <div className="object">
          <small>
            {cached[0]?.kind === "Deployment" ? words.itsSets(memberCount) : words.itsPods(memberCount)}
          </small>
          {sets.length > 0 ? (
            sets.slice(0, 2).map(({ name, replicas }) => (
              <span key={name}>
                {name}: {replicas}
              </span>
            ))
          ) : (
            <Squares count={memberCount} lookOf={(at) => (members[at]?.isReady ? "ready" : "unready")} />
          )}
        </div>
      )}
      {showsDetails && revision > 0 && <small className="extra">{words.asOf(revision)}</small>}
    </>
  );
}

export function QueueBox({
  picture: { sync, waiting, backoff },
}: {
  readonly picture: ControllerPicture;
}): ReactNode {
  const words = insideMessages().controller;
  return (
    <>
      {sync?.queue && (
        <NameChip data-lit title={sync.name}>
          {sync.name}
        </NameChip>
      )}
      {sync && (
        <small className={sync.queue?.retries === 0 ? "extra" : undefined}>
          {" "}
          {!sync.queue
            ? words.noQueue
            : sync.queue.retries > 0
              ? words.attempt(sync.queue.retries + 1)
              : words.onlyName}
        </small>
      )}
      <QueueState waiting={waiting} backoff={backoff} />
    </>
  );
}

export function QueueState({ waiting, backoff }: Pick<ControllerPicture, "waiting" | "backoff">): ReactNode {
  const words = insideMessages().controller;
  return (
    <>
      {waiting > 0 && <em>{words.waiting(waiting)}</em>}
      <TruncatedList max={1}>
        {backoff.map(({ name, after }) => (
          <small key={name} className="bad">
            {words.backoff(name, after)}
          </small>
        ))}
      </TruncatedList>
    </>
  );
}

const CHANGE_SIGNS = { added: "+", removed: "−", kept: "\u00a0" };

function Addresses({ diff: { want, have, total, sample } }: { readonly diff: AddressDiff }): ReactNode {
  const words = insideMessages().controller;
  return (
    <>
      <b>
        {words.want} {want}, {words.have} {have}
      </b>
      <div className="object">
        <small>{words.readyAddresses}</small>
        <TruncatedList max={total > sample.length ? sample.length - 1 : total} total={total}>
          {sample.map(({ ip, change }) => (
            <span key={ip} data-address={change}>
              <Value isChanged={change !== "kept"}>
                {CHANGE_SIGNS[change]} {ip}
              </Value>
            </span>
          ))}
        </TruncatedList>
      </div>
    </>
  );
}

export function CompareBox({ sync: { addresses, silence, counts, compared, acts } }: SyncProps): ReactNode {
  const words = insideMessages().controller;

  if (addresses) return <Addresses diff={addresses} />;
  if (silence) {
    const { age, limit } = silence;
    return (
      <>
        <b>{words.silentFor(age)}</b>
        <meter
          min={0}
          max={limit}
          value={age}
          low={limit / 3}
          high={limit - 1}
          optimum={0}
          aria-label={words.silentFor(age)}
        />
        <b>{words.limit(limit)}</b>
      </>
    );
  }
  if (counts && (counts.of !== "replicas" || counts.want !== counts.have)) {
    const { want, have } = counts;
    return (
      <>
        <b>
          {words.want} {want}
        </b>
        <Squares count={want} lookOf={() => "wanted"} />
        <b>
          {words.have} {have}
        </b>
        <Squares
          count={Math.max(want, have)}
          lookOf={(at) => (at >= have ? "missing" : at >= want ? "surplus" : "ready")}
        />
        <em className="extra">{words.gap(want - have)}</em>
      </>
    );
  }
  if (!compared) return <span>{acts.length > 0 ? words.outOfDate : words.gap(0)}</span>;
  return (
    <>
      <b>{words.want}</b>
      <span className="thing" data-tally="wanted">
        {phraseText(compared.want)}
      </span>
      <b>{words.have}</b>
      <span className="thing" data-tally={compared.have === "none" ? "missing" : "wanted"}>
        {phraseText(compared.have)}
      </span>
    </>
  );
}

export function ActBox({ sync }: SyncProps): ReactNode {
  const { compared, acts, unlisted } = sync;
  const words = insideMessages().controller;
  const showsDetails = useShowsDetails();
  const summary = marksNodeNotReady(sync)
    ? words.markNotReady
    : (compared ?? acts.length === 0) && phraseText(compared?.action ?? "nothing");
  const isPlain = useIsPlain();
  const isRoutine = summary && acts.every((act) => (isPlain || act.status !== undefined) && !hasFailed(act));
  return (
    <>
      {summary && <em>{summary}</em>}
      <div className="requests" hidden={Boolean(isRoutine) && !showsDetails}>
        <TruncatedList max={2} total={acts.length + unlisted}>
          {acts.map((act) => (
            <small
              key={`${act.line} ${act.status}`}
              className={hasFailed(act) ? "bad" : undefined}
              title={act.message}
            >
              {act.line.replaceAll(/(?<=\w)\//g, "\u200b/")}
              {act.count > 1 && ` ×${act.count}`} →{" "}
              {act.status === 0 ? words.noResponse : (act.status ?? "…")}
            </small>
          ))}
        </TruncatedList>
      </div>
    </>
  );
}
