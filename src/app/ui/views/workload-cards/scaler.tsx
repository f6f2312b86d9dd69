/** The − n + control of a workload's replicas. */
import { useState } from "react";
import type { KeyboardEvent, ReactNode } from "react";
import { Minus, Plus } from "lucide-react";
import { text } from "../../../i18n/text";
import type { WorkloadView } from "../../../worker/protocol/protocol";
import { canScaleTo, scaleBy, scaleToTyped, useTargetReplicas } from "../../core/actions/scaling";
import { Button } from "../../core/components/button";

/** More digits would push the buttons out of the row. */
const MAX_DIGITS = 6;

/** Replica count field. Commits on Enter or blur. */
function WantField(props: { readonly workload: WorkloadView; readonly wanted: number }): ReactNode {
  const { workload, wanted } = props;
  const [typed, setTyped] = useState<string | null>(null);
  const shown = typed ?? String(wanted);
  const commit = (): void => {
    if (typed !== null) scaleToTyped(workload, typed);
    setTyped(null);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    // Leaving the field commits the value. On the control around it, shortcuts work, and Tab continues from there.
    if (event.key === "Enter") event.currentTarget.parentElement?.focus();
    if (event.key === "Escape" && typed !== null) {
      event.preventDefault();
      setTyped(null);
    }
  };
  return (
    <input
      className="want-field"
      style={{ width: `calc(${Math.max(1, shown.length)}ch + 8px)` }}
      data-pending={wanted !== workload.want || undefined}
      data-typed={typed !== null || undefined}
      inputMode="numeric"
      aria-label={text.ledger.wantField(workload.name)}
      title={wanted === workload.want ? undefined : text.ledger.pendingScale(workload.want, wanted)}
      value={shown}
      maxLength={MAX_DIGITS}
      onFocus={(event) => event.target.select()}
      onChange={(event) => setTyped(event.target.value)}
      onBlur={commit}
      onKeyDown={onKeyDown}
    />
  );
}

export function Scaler({ workload }: { readonly workload: WorkloadView }): ReactNode {
  const wanted = useTargetReplicas(workload);
  return (
    <span className="scaler flex items-center" data-scaler={workload.id} tabIndex={-1}>
      <Button
        icon
        small
        label={text.ledger.fewer(workload.name)}
        aria-disabled={!canScaleTo(workload, wanted - 1)}
        onClick={() => scaleBy(workload, -1)}
      >
        <Minus size="1em" />
      </Button>
      <WantField key={workload.id} workload={workload} wanted={wanted} />
      <Button
        icon
        small
        label={text.ledger.more(workload.name)}
        aria-disabled={!canScaleTo(workload, wanted + 1)}
        onClick={() => scaleBy(workload, 1)}
      >
        <Plus size="1em" />
      </Button>
    </span>
  );
}
