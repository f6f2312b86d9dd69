import type { ReactNode } from "react";

export function Gap(): ReactNode {
  return null;
}
