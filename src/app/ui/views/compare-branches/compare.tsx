/** Shows two branches side by side at the stage's time, with their differences below. */
import { useEffect, useMemo } from "react";
import type { ReactNode } from "react";
import { createStore, useStore } from "zustand";
import type { StoreApi } from "zustand";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { Cross } from "../../core/components/glyphs";
import { sideScale, useWindowSize } from "../../core/hooks/use-media";
import { branchName } from "../../../i18n/branch-name";
import { statusOf, statusText } from "../../../i18n/problems";
import { formatCaption } from "../../../i18n/captions";
import { menuMessages } from "../../../i18n/menus";
import { clockText, text } from "../../../i18n/text";
import { ClusterStoreContext, sceneOf, useCluster } from "../../core/scene/cluster-store";
import type { ClusterState } from "../../core/scene/cluster-store";
import { recordedSceneAt } from "../../core/scene/displayed-scene";
import { switchToBranch } from "../../core/playback/time-navigation";
import { closeLayer, setDock } from "../../core/navigation/navigation";
import "./compare.css";
import { differences } from "./differences";
import { entityHandlers } from "../selection/entity";
import { withWholeNames } from "../shared/kit/text";
import { ScrollingMap } from "../machines/phone-stage";
import { useProblems } from "../../core/scene/problems";

const SYNC_INTERVAL_MS = 200;

/** A store for the other branch, synchronized to the stage's time. */
function useBranchStore(branch: number): StoreApi<ClusterState> {
  const other = useMemo(() => createStore<ClusterState>()(() => useCluster.getState()), []);
  useEffect(() => {
    let shown = -1;
    const follow = (): void => {
      const time = sceneOf(useCluster.getState())?.time ?? 0;
      if (time === shown) return;
      shown = time;
      const folded = recordedSceneAt(branch, time);
      if (folded) other.setState({ ...useCluster.getState(), folded });
    };
    follow();
    const timer = setInterval(follow, SYNC_INTERVAL_MS);
    return () => clearInterval(timer);
  }, [branch, other]);
  return other;
}

/** The `other` half is inert, because actions apply only to the current branch. */
function Half({ branch, other }: { readonly branch: number; readonly other?: boolean }): ReactNode {
  const view = useCluster(({ branches }) => branches.branches.find(({ id }) => id === branch));
  const status = statusOf(useProblems() ?? []);
  const time = useCluster((state) => sceneOf(state)?.time ?? 0);
  const opened = useCluster((state) => sceneOf(state)?.openedAt ?? 0);
  const caption = useCluster((state) =>
    sceneOf(state)?.captions.findLast(({ weight, background }) => weight === 2 && !background),
  );
  if (!view) return null;
  const name = branchName(view);
  // The other branch stays on its last frame after its end.
  const ended = other === true && view.to <= time;
  const problems = status.tone === "good" ? [] : [statusText(status)];
  const state = [
    ...(ended ? [menuMessages().compare.ended(clockText(view.to - opened))] : []),
    ...problems,
  ].join(" · ");
  return (
    <section
      className="half stage phone-stage"
      aria-label={name}
      data-ended={ended || undefined}
      {...(other ? {} : entityHandlers)}
    >
      <header>
        <h2 title={name}>{name}</h2>
        <p title={state}>{state}</p>
        {!other && <Button onClick={() => setDock("gap")}>{text.transport.showGap}</Button>}
        {other && (
          <Button
            onClick={() => {
              closeLayer("compare");
              attempt(text.branches.switchTo(name), switchToBranch(branch));
            }}
          >
            {menuMessages().compare.take}
          </Button>
        )}
      </header>
      <div className="cluster" translate="no" inert={other}>
        <ScrollingMap />
      </div>
      <p className="sentence">{caption && withWholeNames(formatCaption(caption).sentence)}</p>
    </section>
  );
}

function Differences({ other }: { readonly other: StoreApi<ClusterState> }): ReactNode {
  const here = useCluster(sceneOf);
  const frame = useCluster((state) => state.frame);
  const there = useStore(other, sceneOf);
  const rows = useMemo(
    () => (here && there && frame >= 0 ? differences(here, there) : []),
    [here, there, frame],
  );
  if (rows.length === 0) return <p className="differences">{menuMessages().compare.same}</p>;
  return (
    <table className="differences">
      <caption>{menuMessages().compare.title}</caption>
      <tbody>
        {rows.map(({ what, here: one, there: another }) => (
          <tr key={what}>
            <th scope="row">{what}</th>
            <td>{one}</td>
            <td>{another}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function Compare({ branch }: { readonly branch: number }): ReactNode {
  const current = useCluster(({ branches }) => branches.current);
  const other = useBranchStore(branch);
  const [width = 0] = useWindowSize();
  // Undo, or a switch of branches, can leave nothing to compare.
  const isObsolete =
    useCluster(({ branches }) => !branches.branches.some(({ id }) => id === branch)) || branch === current;
  useEffect(() => {
    if (isObsolete) closeLayer("compare");
  }, [isObsolete]);
  if (isObsolete) return null;
  return (
    <div className="@container h-full">
      <div className="compare" style={{ zoom: sideScale(width) }} data-compare>
        <Button
          icon
          className="close"
          label={menuMessages().compare.close}
          onClick={() => closeLayer("compare")}
        >
          <Cross />
        </Button>
        <Half branch={current} />
        <ClusterStoreContext value={other}>
          <Half branch={branch} other />
        </ClusterStoreContext>
        <Differences other={other} />
      </div>
    </div>
  );
}
