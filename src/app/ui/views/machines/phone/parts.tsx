/** The components on the phone's map. */
import type { ReactNode } from "react";
import { text } from "../../../../i18n/text";
import type { ProcessView } from "../../../../worker/protocol/protocol";
import { ComponentIcon } from "../../../core/components/component-icon";
import { Crown } from "../../../core/components/glyphs";
import { useInstance } from "../../loops/use-instance";
import { Card } from "../../shared/kit/card";
import { useSceneBefore } from "../../shared/kit/changes";
import { isRunning } from "../../shared/kit/machine-state";
import { useHost, useSelected, useTruth } from "../../shared/use-scene";
import { EmptySlot, keepFocus } from "../cards/empty-slot";
import {
  isStopped,
  processAttributes,
  processDisplayName,
  summaryAttributes,
  transitionText,
} from "../cards/process-attributes";
import { MemberValue } from "../etcd/member";
import { MASTER_PARTS } from "../layout/card-plans";
import type { Mode } from "./mode";

/** The characters of an etcd member's value that fit a master's card. */
const COPY_LETTERS = 13;

interface PartProps {
  readonly process: ProcessView;
  readonly mode: Mode;
  /** An `icon` has no name, and a `summary` stands for all instances of the component. */
  readonly as?: "icon" | "summary";
}

export function Part({ process, mode, as }: PartProps): ReactNode {
  const [truth, host] = [useTruth(), useHost(process.host)];
  const was = useSceneBefore()?.hosts[process.host]?.processes.find(({ id }) => id === process.id);
  const isSelected = useSelected("process", process.id);
  const stateOf = (one: ProcessView): string => `${truth && isStopped(one)} ${one.role === "leading"}`;
  const isDead = truth && isStopped(process);
  // The machine's outage explains the component's state.
  const isOff = truth && as !== "summary" && host !== undefined && !isRunning(host);
  const isAbsent = isDead && (isOff || (process.stopped ?? process.starting) === true);
  const isSlot = isDead && process.stopped === true;
  const isMember = process.name === "etcd" && !as;
  const noteOf = (): string => {
    if (isDead && process.frozen) return text.stage.frozen;
    if (isMember && host?.learner) return `${text.masters.learner} ${host.learner.percent} %`;
    if (isMember && !isDead && host?.etcd?.role.endsWith("candidate")) return text.masters.roles.candidate;
    return transitionText(process) || (isDead && !isAbsent && mode !== "framed" ? text.stage.down : "");
  };
  const note = isOff || as === "icon" ? "" : noteOf();
  const part = (
    <Card
      as="button"
      ref={keepFocus}
      {...processAttributes(process, isDead, isSelected)}
      {...(as === "summary" && summaryAttributes(process, isDead))}
      className="phone-part"
      data-slot={isSlot && mode === "framed" ? process.id : undefined}
      isInactive={isAbsent}
      isFailing={isDead && !isAbsent}
      isSelected={isSelected}
      change={was && !isOff && stateOf(was) !== stateOf(process) ? "changed" : undefined}
    >
      {as === "icon" ? <ComponentIcon name={process.name} /> : processDisplayName(process.name)}
      {process.role === "leading" && !isDead && !as && (
        <span className="lead">
          <Crown size={14} />
        </span>
      )}
      {note && <small>{note}</small>}
      {isMember && mode !== "framed" && !isSlot && !note && (
        <MemberValue host={process.host} letters={COPY_LETTERS} />
      )}
    </Card>
  );
  return isSlot && mode !== "framed" && as !== "icon" ? (
    <EmptySlot process={process} rect={undefined}>
      {part}
    </EmptySlot>
  ) : (
    part
  );
}

function ProviderPart({ name, mode }: { readonly name: string; readonly mode: Mode }): ReactNode {
  const process = useInstance(name);
  return process && <Part process={process} mode={mode} as="summary" />;
}

/** A managed control plane, with each component drawn once. */
export const ProviderParts = ({ mode }: { readonly mode: Mode }): ReactNode => (
  <Card
    as="section"
    surface="zone"
    className="phone-parts"
    aria-label={text.stage.controlPlane}
    data-provider
  >
    {MASTER_PARTS.map((name) => (
      <ProviderPart key={name} name={name} mode={mode} />
    ))}
  </Card>
);
