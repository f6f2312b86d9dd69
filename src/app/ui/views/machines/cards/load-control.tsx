/** The − rate + control of the users' load. */
import { Minus, Plus } from "lucide-react";
import type { ReactNode } from "react";
import { text } from "../../../../i18n/text";
import { stepFrom, stepLoad, useTargetRate } from "../../../core/actions/load";
import { Button } from "../../../core/components/button";
import "./load-control.css";

export function LoadControl(): ReactNode {
  const rate = useTargetRate();
  const button = (by: 1 | -1): ReactNode => (
    <Button
      icon
      small
      tone="plain"
      data-action={by > 0 ? "more-load" : "less-load"}
      label={by > 0 ? text.stage.moreLoad : text.stage.lessLoad}
      aria-disabled={stepFrom(rate, by) === undefined}
      onClick={() => stepLoad(by)}
    >
      {by > 0 ? <Plus size="0.8em" /> : <Minus size="0.8em" />}
    </Button>
  );
  return (
    <span className="load-control nopan" data-load={rate}>
      {button(-1)}
      <span aria-live="polite">{text.stage.briefRate(rate)}</span>
      {button(1)}
    </span>
  );
}
