import type { ReactNode } from "react";

export function Sequence(): ReactNode {
  return null;
}
