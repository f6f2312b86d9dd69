/** Marks a kubelet for a moment when its Lease is renewed, or when a renewal is lost. */
import { useEffect, type RefObject } from "react";
import { listsOf, playbackOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { onMessages } from "../../../core/scene/messages";
import { useUi } from "../../../core/settings/ui-store";
import { isLostHeartbeat } from "./token-choice";

/** The pause keeps pulses apart at a high speed. */
const PULSE_MS = { on: 700, off: 500 };

/** An attribute that is set and removed costs two frames. An animation would keep the idle page drawing. */
export function useHeartbeats(stage: RefObject<HTMLElement | null>, isShown: boolean): void {
  useEffect(() => {
    if (!isShown) return undefined;
    const renewals = new Map<string, number>();
    const pulsedAt = new Map<string, number>();
    const lit = new Map<Element, ReturnType<typeof setTimeout>>();
    const end = (kubelet: Element): void => {
      clearTimeout(lit.get(kubelet));
      lit.delete(kubelet);
      kubelet.removeAttribute("data-heartbeat");
    };
    const endAll = (): void => lit.forEach((_, kubelet) => end(kubelet));
    const pulse = (process: string, result: "renewed" | "lost"): void => {
      const now = performance.now();
      if (now - (pulsedAt.get(process) ?? -Infinity) < PULSE_MS.on + PULSE_MS.off) return;
      const kubelet = stage.current?.querySelector(`[data-process="${process}"]`);
      if (!kubelet) return;
      pulsedAt.set(process, now);
      kubelet.setAttribute("data-heartbeat", result);
      lit.set(kubelet, setTimeout(end, PULSE_MS.on, kubelet));
    };
    const stopScenes = useCluster.subscribe((state) => {
      const { playing } = playbackOf(state);
      if (!playing) endAll();
      const { masters, workers } = listsOf(state);
      for (const id of workers.length > 0 ? workers : masters) {
        const { node, powered } = sceneOf(state)?.hosts[id] ?? {};
        const renewed = node?.leaseRenewed ?? 0;
        if (playing && powered && renewed > (renewals.get(id) ?? Infinity)) pulse(`${id}/kubelet`, "renewed");
        renewals.set(id, renewed);
      }
    });
    const stopMessages = onMessages((sent) => {
      if (!sent) renewals.clear();
      else if (useUi.getState().truth)
        for (const one of sent) if (isLostHeartbeat(one)) pulse(one.from, "lost");
    });
    return () => {
      stopScenes();
      stopMessages();
      endAll();
    };
  }, [stage, isShown]);
}
