/** The Loops view: etcd, the API server, and the reconcile loops around them. */
import { domAnimation, LazyMotion, MotionConfig } from "framer-motion";
import { useCallback, useState, type ReactNode, type RefCallback } from "react";
import { loopsMessages } from "../../../i18n/loops";
import { Loading } from "../../components/loading";
import type { Size } from "../layout/geometry";
import { SelectionBar } from "../selection/selection-bar";
import { useSelectedOf } from "../use-scene";
import { Board } from "./board";
import { Masters } from "./control-plane";
import { useLoops, useNarrated, useWorkload } from "./use-loops";
import "./loops.css";

/** The content size of the element that receives the ref. */
function useSize(): readonly [Size | undefined, RefCallback<HTMLElement>] {
  const [size, setSize] = useState<Size>();
  const observe = useCallback((element: HTMLElement | null) => {
    const observer = new ResizeObserver(([entry]) => {
      if (entry) setSize({ w: Math.floor(entry.contentRect.width), h: Math.floor(entry.contentRect.height) });
    });
    if (element) observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [size, observe];
}

export function Loops({ small }: { readonly small: boolean }): ReactNode {
  const narrated = useNarrated();
  const [workload, choose] = useWorkload();
  const view = useLoops(workload, narrated);
  const [frame, observe] = useSize();
  const [pointed, setPointed] = useState("");
  const selectedHost = useSelectedOf("host");
  return (
    <LazyMotion features={domAnimation} strict>
      <MotionConfig reducedMotion="user">
        <div className="loops-top">
          <Masters onPoint={setPointed} />
        </div>
        <div ref={observe} className="loops-frame">
          {view === undefined ? (
            <Loading />
          ) : view instanceof Error || view.forgotten ? (
            <p className="loops-message">
              {view instanceof Error ? view.message : loopsMessages().forgotten}
            </p>
          ) : (
            frame && (
              <Board
                view={view}
                frame={frame}
                caption={narrated.caption}
                pointedMaster={pointed || selectedHost}
                onChoose={choose}
              />
            )
          )}
        </div>
        {small && (
          <div className="loops-selection">
            <SelectionBar plain />
          </div>
        )}
      </MotionConfig>
    </LazyMotion>
  );
}
