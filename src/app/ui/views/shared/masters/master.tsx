/** One master, with its API server, its etcd member, and the components that elect their own leaders. */
import { Crown } from "lucide-react";
import type { ReactNode } from "react";
import type { StoredKey } from "../../../../../scene/masters/types";
import { insideMessages } from "../../../../i18n/inside";
import { text } from "../../../../i18n/text";
import type { HostView } from "../../../../worker/protocol/protocol";
import { ComponentIcon } from "../../../core/components/component-icon";
import { entityMark } from "../../../core/navigation/entity-mark";
import { Card } from "../kit/card";
import { Machine } from "../kit/machine";
import { isRunning } from "../kit/machine-state";
import { shortenName } from "../kit/text";
import { ZoneLabel } from "../kit/zone-label";
import { isOnDisk, type MastersModel, type Member } from "./model";

type Elected = "kube-scheduler" | "kube-controller-manager";

export interface MasterOptions {
  readonly elected?: readonly Elected[];
  /** They replace the write's value. */
  readonly keys?: readonly StoredKey[];
  /** Leaves out the meter and who leads. */
  readonly hidesQuorum?: boolean;
  /** Says whether the entry is being written, on disk or applied. */
  readonly showsReplicaState?: boolean;
}

const MAX_KEYS = 4;
const MAX_LETTERS = 20;

const marksOf = (host: HostView, name: string): Record<string, string> => ({
  "data-process": `${host.id}/${name}`,
  "data-entity": entityMark("process", `${host.id}/${name}`),
});

const CROWN = <Crown className="masters-crown" size="1.1em" strokeWidth={2.4} aria-hidden />;

interface PartProps extends MasterOptions {
  readonly host: HostView;
  readonly name: Elected | "kube-apiserver";
  /** The role is also written, where it fits. */
  readonly namesRole: boolean;
}

function Part({ host, name, hidesQuorum, namesRole }: PartProps): ReactNode {
  const process = host.processes.find((one) => one.name === name);
  const elected = process?.role === "leading" ? "leading" : "standby";
  const running = name === "kube-apiserver" ? "active" : elected;
  const isUp = isRunning(host) && process?.alive && !process.frozen;
  const role = isUp ? (hidesQuorum ? undefined : running) : "down";
  const word = role && insideMessages().etcd.partRoles[role];
  const label = text.stage.parts[name];
  return (
    <Card
      as="button"
      surface="inset"
      className="masters-part"
      aria-label={word && `${label} ${word}`}
      data-part-role={role}
      {...marksOf(host, name)}
    >
      {role === "leading" ? CROWN : <ComponentIcon name={name} />}
      {label}{" "}
      {namesRole && isRunning(host) && word && (
        <span className="masters-part-role">
          <small>{word}</small>
        </span>
      )}
    </Card>
  );
}

function KeyPiece({
  piece,
  omitted,
}: {
  readonly piece: string;
  readonly omitted?: string | undefined;
}): ReactNode {
  const start = omitted ? piece.indexOf(omitted) : -1;
  if (!omitted || start < 0) return <span>{piece}</span>;
  return (
    <span>
      {piece.slice(0, start)}
      <span className="masters-omitted">{omitted}</span>
      {piece.slice(start + omitted.length)}
    </span>
  );
}

function Keys({ keys }: { readonly keys: readonly StoredKey[] }): ReactNode {
  const words = insideMessages().etcd;
  return (
    <span className="masters-keys">
      <small>
        <span>{words.key}</span> <span>{words.value}</span>
      </small>
      {keys.slice(0, MAX_KEYS).map(({ key, omitted, field, value }) => (
        <span key={key} className="masters-value">
          <code>
            {key.split(/(?<=.\/)/).map((piece, at) => (
              <KeyPiece key={at} piece={piece} omitted={omitted} />
            ))}
          </code>{" "}
          <code>{`${field}: ${value}`}</code>
        </span>
      ))}
      {keys.length > MAX_KEYS && <small>{words.moreKeys(keys.length - MAX_KEYS)}</small>}
    </span>
  );
}

interface MasterProps extends MasterOptions {
  readonly member: Member;
  readonly model: MastersModel;
}

function StoredValue({ member: { host, replica, value }, model: { write, meter } }: MasterProps): ReactNode {
  const words = insideMessages().etcd;
  if (!write)
    return <span className="masters-value">{host.etcd ? words.revision(host.etcd.revision) : "–"}</span>;
  const lacking = write.deed === "create" || host.learner ? words.notStored : words.oldValue;
  const state = isOnDisk(replica) ? words.operations[write.deed] : lacking;
  const pieces = write.change && value !== undefined ? [write.change.field, value] : [state];
  return (
    <code
      className="masters-value"
      data-copy={replica}
      data-ticked={(meter.counts === "replicas" && isOnDisk(replica)) || undefined}
    >
      <span>{shortenName(write.name, MAX_LETTERS)}:</span>{" "}
      <span>{pieces.map((piece) => shortenName(piece, MAX_LETTERS)).join(" ")}</span>
    </code>
  );
}

export function Master(props: MasterProps): ReactNode {
  const { member, model, elected = [], keys = [], hidesQuorum = false, showsReplicaState } = props;
  const { host, role, problem, progress, replica } = member;
  const words = insideMessages().etcd;
  const state = problem ?? progress ?? (role === "down" ? "stopped" : role);
  // A request's arrows take the place of the words.
  const part = { host, hidesQuorum, namesRole: elected.length > 0 && !model.request };
  const index = model.write?.index;
  return (
    <Machine
      host={host}
      density="brief"
      nodeStatus="never"
      className="masters-card"
      detail={<ZoneLabel host={host.id} />}
    >
      <Part name="kube-apiserver" {...part} />
      <Card
        as="button"
        surface="inset"
        className="masters-member"
        data-etcd-member={host.id}
        data-etcd-role={role}
        {...marksOf(host, "etcd")}
      >
        <span className="masters-member-head">
          <b>
            <ComponentIcon name="etcd" /> etcd
          </b>{" "}
          {(!hidesQuorum || problem) && (
            <span data-member={state} data-problem={problem}>
              {role === "leader" && CROWN}
              {text.masters.roles[state]}
              {state === "learner" && host.learner && ` ${host.learner.percent} %`}
            </span>
          )}
        </span>
        {keys.length > 0 ? <Keys keys={keys} /> : <StoredValue {...props} />}
        {model.write?.state === "late" && isOnDisk(replica) && (
          <small className="text-center">{words.uncommitted}</small>
        )}
        {showsReplicaState && replica && (
          <small className="text-center">
            {index !== undefined && <span className="extra">{words.entry(index)}: </span>}
            {words.replicationStates[replica]}
          </small>
        )}
      </Card>
      <div className="masters-elected">
        {elected.map((name) => (
          <Part key={name} name={name} {...part} />
        ))}
      </div>
    </Machine>
  );
}
