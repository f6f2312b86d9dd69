/** Shown while the worker is unresponsive. The user can wait or stop it, and the stage stays visible. */
import type { ReactNode } from "react";
import { text } from "../../i18n/text";
import { lazyExtra } from "../components/lazy-extra";
import { useCluster } from "../store/cluster-store";
import { RecoveryButtons } from "./recovery-buttons";

const ControllerRecovery = lazyExtra<object>(
  async () => (await import("./controller-recovery")).ControllerRecovery,
);

export function UnresponsiveNote(): ReactNode {
  const silent = useCluster((state) => state.silent);
  if (!silent) return null;
  return (
    <div
      className="panel absolute left-1/2 top-4 z-40 grid w-[560px] max-w-[94vw] -translate-x-1/2 gap-3 p-5"
      role="alert"
      data-silence
    >
      <h2 className="text-[20px] font-[560]">{text.silence.title}</h2>
      <p className="text-mut">{text.silence.text}</p>
      <ControllerRecovery />
      <RecoveryButtons words={text.silence} />
    </div>
  );
}
