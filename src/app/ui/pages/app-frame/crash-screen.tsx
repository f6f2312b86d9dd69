/** Shows the error and recovery options when the simulation itself crashes. */
import type { ReactNode } from "react";
import { FloatingCard } from "../../core/components/card";
import { text } from "../../../i18n/text";
import { useCluster } from "../../core/scene/cluster-store";
import { RecoveryButtons } from "./recovery-buttons";

export function CrashScreen(): ReactNode {
  const fatal = useCluster((state) => state.fatal);
  if (!fatal) return null;
  return (
    <div className="absolute inset-0 z-bar grid place-items-center bg-bg/80 p-6" role="alert" data-crash>
      <FloatingCard className="grid max-w-[560px] gap-3 p-6">
        <h2 className="text-xl font-semibold">{text.crash.title}</h2>
        <p className="text-mut">{text.crash.text}</p>
        <RecoveryButtons words={text.crash} />
        <details>
          <summary className="min-h-6 cursor-pointer text-mut">{text.crash.details}</summary>
          <pre
            translate="no"
            className="mono max-h-[240px] overflow-auto pt-2 text-xs/[1.45] whitespace-pre-wrap wrap-anywhere"
            tabIndex={0}
          >
            {fatal.error}
          </pre>
        </details>
      </FloatingCard>
    </div>
  );
}
