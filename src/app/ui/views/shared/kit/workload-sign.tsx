import type { ReactNode } from "react";

/** A workload's letter. One with a number is condensed, since layouts reserve the width of one letter. */
export function SignText({ sign }: { readonly sign: string }): ReactNode {
  if (sign.length === 1) return sign;
  return (
    <span
      className="inline-block whitespace-nowrap"
      style={{ scale: `${1.25 / sign.length} 1`, marginInline: `${0.33 * (1 - sign.length)}em` }}
    >
      {sign}
    </span>
  );
}

export const WorkloadSign = ({ sign }: { readonly sign: string }): ReactNode => (
  <b className="sign">
    <SignText sign={sign} />
  </b>
);
