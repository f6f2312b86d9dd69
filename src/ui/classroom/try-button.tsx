import type { ReactNode } from "react";
import { Button } from "../components/button";
import { useCluster } from "../store/cluster-store";
import { goAlone, useJoining } from "./joining";
import { words } from "./words";

/** Detaches this device from the class, so that the student controls its cluster. */
export function TryButton(): ReactNode {
  const alone = useJoining((state) => state.alone);
  const running = useCluster((state) => state.status === "running");
  if (alone || !running) return null;
  return (
    <Button className="class-way" onClick={goAlone}>
      {words().try}
    </Button>
  );
}
