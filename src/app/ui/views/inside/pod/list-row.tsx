/** A row of a container's settings or files. */
import type { ReactNode } from "react";
import { Card, type CardState } from "../../shared/kit/card";

interface ListRowProps extends CardState {
  readonly origin: string;
  /** Continues the origin, where no line leads to the source. */
  readonly source?: string;
  readonly name: string;
  readonly value: ReactNode;
  /** The state of the value. */
  readonly children: ReactNode;
}

export function ListRow({ origin, source = "", name, value, children, ...hooks }: ListRowProps): ReactNode {
  return (
    <Card as="li" surface="inset" {...hooks}>
      <small title={origin + source}>
        {origin}
        <span className="row-source">{source}</span>
      </small>
      <div className="row-content">
        <code title={name}>{name}</code>
        <p>{value}</p>
        <div className="row-state">{children}</div>
      </div>
    </Card>
  );
}
