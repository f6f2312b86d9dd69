/** A row of a container's settings or files. */
import type { ReactNode } from "react";
import { Card } from "../../shared/kit/card";

interface ListRowProps {
  readonly origin: string;
  readonly name: string;
  readonly value: ReactNode;
  /** The state of the value. */
  readonly children: ReactNode;
}

export function ListRow({ origin, name, value, children, ...hooks }: ListRowProps): ReactNode {
  return (
    <Card as="li" surface="inset" {...hooks}>
      <small title={origin}>{origin}</small>
      <div className="row-content">
        <code title={name}>{name}</code>
        <p>{value}</p>
        <div className="row-state">{children}</div>
      </div>
    </Card>
  );
}
