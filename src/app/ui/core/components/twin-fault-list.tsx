import type { ReactNode } from "react";
import { twinMessages } from "../../../i18n/twin";

/** Lists the problems found by a twin's self-check. Renders nothing if there are none. */
export function TwinFaultList({ faults }: { readonly faults: readonly string[] }): ReactNode {
  const { faultTitle } = twinMessages();
  if (faults.length === 0) return null;
  return (
    <div data-twin-faults className="mt-2 grid gap-2">
      <b className="text-bad">{faultTitle}</b>
      <ul
        tabIndex={0}
        aria-label={faultTitle}
        className="m-0 max-h-[30vh] list-disc overflow-auto pl-5 wrap-anywhere"
      >
        {faults.map((fault) => (
          <li key={fault}>{fault}</li>
        ))}
      </ul>
    </div>
  );
}
