/** The application's users, and the share of their requests that succeed. */
import type { ReactNode } from "react";
import { ComponentIcon } from "../../core/components/component-icon";
import { entityMark } from "../../core/navigation/entity-mark";
import { UsersSummary } from "../machines/cards/outside-card";
import { Card } from "../shared/kit/card";
import { styleOf, type Rect } from "../shared/kit/geometry";
import { useSelectedMark } from "./use-instance";

export function UsersCard({ box }: { readonly box: Rect }): ReactNode {
  const mark = entityMark("host", "users");
  const isSelected = useSelectedMark() === mark;
  return (
    <Card
      as="button"
      className="loops-hub loops-users"
      style={styleOf(box)}
      data-entity={mark}
      isSelected={isSelected}
    >
      <ComponentIcon name="users" />
      <UsersSummary />
    </Card>
  );
}
