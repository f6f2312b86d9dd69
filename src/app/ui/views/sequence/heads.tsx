/** A section's lane headers and lifelines. */
import type { ReactNode } from "react";
import { openInside } from "../../core/actions/inside-actions";
import { InlineIcon } from "../../core/components/component-icon";
import { styleVars } from "../../core/components/style-vars";
import { sequenceMessages } from "../../../i18n/sequence";
import { Card } from "../shared/kit/card";
import type { Section } from "./layout";
import { fullName, isHub, nameOf } from "./labels";

interface LaneHeadersProps {
  readonly section: Section;
  /** The lane to highlight for the current caption. */
  readonly lit: string | undefined;
}

export function LaneHeaders({ section, lit }: LaneHeadersProps): ReactNode {
  const columns = [...section.columns.values()];
  return (
    <>
      <div className="seq-heads">
        {columns.map(({ lane, x, width }) => (
          <Card
            as="button"
            surface="inset"
            key={lane.id}
            data-lane={lane.id}
            isActing={lane.id === lit}
            disabled={!lane.place}
            title={lane.place ? sequenceMessages().lookInside(fullName(lane)) : fullName(lane)}
            style={styleVars({ "--x": x, "--width": width })}
            onClick={() => lane.place && openInside(lane.place)}
          >
            <b>
              {section.hasIcons && <InlineIcon name={lane.process || "kubectl"} />}
              {nameOf(lane).title}
            </b>{" "}
            <small>{nameOf(lane).below}</small>
          </Card>
        ))}
      </div>
      {columns.map(({ lane, x }) => (
        <i key={lane.id} className="seq-lifeline" data-hub={isHub(lane)} style={styleVars({ "--x": x })} />
      ))}
    </>
  );
}
