/** Lays out the stage in two steps: first the machines, which stay fixed, then pods and Services. */
import { useMemo, useState } from "react";
import { currentScene, DEFAULT_CONFIG, listsOf, sceneOf, useCluster } from "../../core/scene/cluster-store";
import type { ClusterState } from "../../core/scene/cluster-store";
import { useCardExtras } from "./cards/use-card-extras";
import { textScaleOf, type CardPlan } from "./layout/card-plans";
import { stageLayout, type LayoutInput, type StageLayout } from "./layout/layout";
import { placePods, type PodNeeds, type PodPlaces } from "./layout/pod-places";
import { NO_SERVICES, placeServices, serviceRow, withEntry, type ServiceRow } from "./layout/service-places";
import { slideLayout } from "./layout/slide-layout";
import { zonesOf } from "./layout/worker-grid";
import { podNameLength, podNeeds } from "./pods/pod-needs";
import type { StageGeometry } from "./wires/routes";
import { isPodVisible, useVisibility } from "../shared/pod-visibility";
import { useIsOnSlide } from "../shared/on-slide";
import { useUi } from "../../core/settings/ui-store";
import type { StageArea } from "./camera/use-stage-area";
import { maxUsedSlots, useSlots } from "./pods/use-slots";
import { isShared, useHidesMasters } from "../../core/settings/map-details";
import { perNode } from "./volumes/volume-places";

export function useLayout({ w, h, zoom, isNear, hasStatus }: StageArea): StageLayout {
  const masters = useCluster((state) => listsOf(state).masters);
  const workers = useCluster((state) => listsOf(state).workers);
  const cloud = useCluster((state) => sceneOf(state)?.cloud.present ?? DEFAULT_CONFIG.cloud);
  const config = useCluster((state) => state.config);
  const session = useCluster((state) => state.session);
  const isUsed = useCluster((state) => maxUsedSlots(state, listsOf(state).masters) > 0);
  // Masters keep their pod area even while their last pod is being replaced.
  const [usedIn, setUsedIn] = useState<string>();
  const cluster = `${session} ${config.seed} ${masters.join()}`;
  if (isUsed && usedIn !== cluster) setUsedIn(cluster);
  const shared = useCluster(isShared);
  const podsOnMasters = shared || isUsed || usedIn === cluster;
  const masterCards = useHidesMasters() ? "provider" : shared ? "shared" : undefined;
  const isOnSlide = useIsOnSlide();
  const layout = useMemo(() => {
    const zones = zonesOf(
      config,
      workers.flatMap((id) => currentScene()?.hosts[id] ?? []),
    );
    const sized = config.machines !== undefined;
    const empty = config.empty === true;
    const input: LayoutInput = {
      area: { w, h },
      hasStatus,
      zoom,
      isNear,
      masters,
      zones,
      cloud,
      podsOnMasters,
      sized,
      empty,
      masterCards,
    };
    return isOnSlide ? slideLayout(input) : stageLayout(input);
  }, [w, h, zoom, isNear, hasStatus, masters, workers, cloud, config, podsOnMasters, masterCards, isOnSlide]);
  return useCardExtras(layout);
}

/** Above this count, pods are drawn as bars. */
const MAX_DRAWN_PODS = 600;
const AS_BARS: PodPlaces = new Map();

interface Needs {
  /** The pod layout requirements of each machine. */
  readonly pods: Readonly<Record<string, PodNeeds>>;
  readonly services: ServiceRow;
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Recomputes only cards whose requirements changed, so the others do not re-render. */
function createGeometryBuilder(layout: StageLayout): (needs: Needs) => StageGeometry {
  let last: { readonly needs: Needs; readonly picture: StageGeometry } | undefined;
  return (needs) => {
    if (last && isSame(last.needs, needs)) return last.picture;
    const placesOn = (id: string, plan: CardPlan, own = needs.pods[id]): PodPlaces =>
      (isSame(last?.needs.pods[id], own) ? last?.picture.pods.get(id) : own && placePods(plan, own)) ??
      AS_BARS;
    const pods = new Map([...layout.plans].map(([id, plan]) => [id, placesOn(id, plan)]));
    last = { needs, picture: { ...layout, pods, ...placeServices(layout, needs.services) } };
    return last.picture;
  };
}

export function useStageGeometry(layout: StageLayout): StageGeometry {
  const make = useMemo(() => createGeometryBuilder(layout), [layout]);
  const onWorkers = useSlots();
  const visibility = useVisibility();
  const entry = useUi((state) => state.explained?.request?.entry);
  return useCluster((state: ClusterState) => {
    const scene = sceneOf(state);
    const { podsOf, podCount, volumes } = listsOf(state);
    const narrated = visibility.traced ?? scene?.beat?.about ?? [];
    const narratedIds = [visibility.selected, ...narrated];
    const machines = podCount > MAX_DRAWN_PODS ? layout.masters : [...layout.plans.keys()];
    const letters = podNameLength(machines.flatMap((id) => podsOf[id] ?? []));
    const withVolumes = new Set(
      volumes
        .flatMap((id) => scene?.volumes[id] ?? [])
        .flatMap(perNode)
        .map(({ node }) => node),
    );
    const onMasters = isShared(state) ? onWorkers : maxUsedSlots(state, listsOf(state).masters);
    const pods = machines.map((id): [string, PodNeeds] => {
      const visible = (podsOf[id] ?? []).filter((pod) => isPodVisible(pod, scene, visibility));
      const own = podNeeds(visible, narratedIds);
      // Visible system pods use the empty slots.
      const slots =
        own.opened.length > 0
          ? maxUsedSlots(state, [id])
          : layout.masters.includes(id)
            ? onMasters
            : onWorkers;
      return [id, { ...own, slots, letters, volumes: withVolumes.has(id) }];
    });
    const services =
      scene &&
      serviceRow(
        withEntry(scene, entry),
        visibility.selected,
        narrated,
        layout.services.w,
        textScaleOf(layout.detail),
      );
    return make({ pods: Object.fromEntries(pods), services: services ?? NO_SERVICES });
  });
}
