/** The Loops view: etcd, the API server, and the reconcile loops around them. */
import { use, useMemo, useRef, type ReactNode } from "react";
import { loopsMessages } from "../../../i18n/loops";
import { Loading } from "../../core/components/loading";
import { currentScene, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { FigurePictureContext } from "../shared/figure-picture";
import { useNavigation } from "../../core/navigation/navigation";
import { useIsOnSlide } from "../shared/on-slide";
import { useMapKeys } from "../shared/use-map-keys";
import { SelectionBar } from "../selection/selection-bar";
import { Board } from "./board";
import { compare, uncrowded } from "./changes";
import { NewPartsContext } from "./new-part";
import { reduceView, withServiceTypes } from "./parts";
import { useLoops, useLoopsBefore, useNarrated, useWorkload } from "./use-loops";
import "./loops.css";

interface LoopsProps {
  readonly small: boolean;
}

const isStored = (id: string): boolean =>
  currentScene()?.pods[id]?.recorded === true || currentScene()?.services[id] !== undefined;

export function Loops({ small }: LoopsProps): ReactNode {
  const frame = useRef<HTMLDivElement>(null);
  useMapKeys(frame);
  const narrated = useNarrated();
  const [workload, choose] = useWorkload();
  const [whole, before] = [useLoops(workload, narrated), useLoopsBefore(workload)];
  const figure = use(FigurePictureContext);
  const { loops, parts, newParts, hiddenKinds } = useNavigation(({ diagram }) => diagram);
  const comparison = useMemo(() => {
    if (!whole || whole instanceof Error || whole.forgotten) return undefined;
    const compared = compare(
      withServiceTypes(whole, loops),
      before && withServiceTypes(before, loops),
      isStored,
    );
    return uncrowded({ ...compared, view: reduceView(compared.view, { loops, parts }, narrated.caption) });
  }, [whole, before, loops, parts, narrated.caption]);
  const isPresented = useIsOnSlide();
  const hasUsers = useCluster((state) => isPresented && (sceneOf(state)?.traffic.requestsPerSecond ?? 0) > 0);
  return (
    <>
      <div ref={frame} className="loops-frame">
        {comparison ? (
          <NewPartsContext value={narrated.caption ? undefined : newParts}>
            <Board
              comparison={comparison}
              variant={isPresented || parts ? "slide" : figure ? "figure" : "app"}
              parts={parts}
              loops={loops}
              hasUsers={hasUsers}
              hidesPods={hiddenKinds?.includes("pods") === true}
              caption={narrated.caption}
              onChoose={choose}
            />
          </NewPartsContext>
        ) : whole ? (
          <p className="loops-placeholder">
            {whole instanceof Error ? whole.message : loopsMessages().forgotten}
          </p>
        ) : (
          <Loading />
        )}
      </div>
      {small && (
        <div className="loops-selection">
          <SelectionBar />
        </div>
      )}
    </>
  );
}
