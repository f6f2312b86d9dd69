import type { CSSProperties } from "react";

/** Casts CSS custom properties to `CSSProperties`. React supports them, but its types do not. */
export const styleVars = (vars: Readonly<Record<`--${string}`, string | number>>): CSSProperties =>
  vars as CSSProperties;
