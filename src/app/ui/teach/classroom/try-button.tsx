import type { ReactNode } from "react";
import { Button } from "../../core/components/button";
import { useCluster } from "../../core/scene/cluster-store";
import { goAlone, useStudent } from "./student";
import { classroomMessages } from "./messages";

/** Detaches this device from the class, so that the student controls its cluster. */
export function TryButton({ isWaiting = false }: { readonly isWaiting?: boolean }): ReactNode {
  const alone = useStudent((state) => state.alone);
  const running = useCluster((state) => state.status === "running");
  if (alone || !(running || isWaiting)) return null;
  return (
    <Button className="class-way" aria-disabled={isWaiting} onClick={isWaiting ? undefined : goAlone}>
      {classroomMessages().try}
    </Button>
  );
}
