/** A worker's container runtime. It is not a reconcile loop, so it has a state but no numbers. */
import type { ReactNode } from "react";
import { ComponentIcon } from "../../core/components/component-icon";
import { LoopStateIcon } from "../../core/components/loop-state-icon";
import {
  isStopped,
  processAttributes,
  processStateText,
  transitionText,
} from "../machines/cards/process-attributes";
import { Card } from "../shared/kit/card";
import { styleOf, type Rect } from "../shared/kit/geometry";
import { widthOf } from "../shared/kit/text";
import { useHost, useSelectedOf, useTruth } from "../shared/use-scene";
import { NARROW } from "./loop-row";
import { useNewPart } from "./new-part";

interface RuntimeRowProps {
  readonly host: string;
  readonly box: Rect | undefined;
  readonly font: number;
  readonly isActing: boolean;
}

/** The width of the name, the icons and the padding, in em. */
const FIXED_WIDTH = 9.8;

export function RuntimeRow({ host, box, font, isActing }: RuntimeRowProps): ReactNode {
  const process = useHost(host)?.processes.find(({ name }) => name === "containerd");
  const [truth, selected, newPart] = [useTruth(), useSelectedOf("process"), useNewPart("containerd")];
  if (!process || !box) return null;
  const isDown = truth && isStopped(process);
  const note = isDown ? processStateText(process, true) : transitionText(process);
  const isNarrow = box.w / font < NARROW;
  return (
    <Card
      as="button"
      {...processAttributes(process, isDown, false)}
      {...newPart}
      className="loops-loop"
      style={styleOf(box)}
      data-state={isDown ? "stopped" : undefined}
      data-narrow={isNarrow || undefined}
      isActing={isActing}
      isInactive={isDown}
      isSelected={selected === process.id}
    >
      {!isNarrow && <ComponentIcon name={process.name} />}
      <span className="loops-name">{process.name}</span>
      {note !== "" && widthOf(note) <= box.w / font - FIXED_WIDTH && (
        <span className="loops-note">{note}</span>
      )}
      {note !== "" && <LoopStateIcon state={transitionText(process) ? "working" : "stopped"} />}
    </Card>
  );
}
