/** Stage layout for tests. Defaults to a projector with a lesson open. */
import { stageLayout, type LayoutInput } from "../layout/layout";
import { placePods, type PodNeeds } from "../layout/pod-places";
import { NO_SERVICES, placeServices } from "../layout/service-places";
import type { StageGeometry } from "../wires/routes";

export const machines = (kind: string, count: number): string[] =>
  Array.from({ length: count }, (_, at) => `${kind}-${at + 1}`);

export const PROJECTOR = { w: 960, h: 541 };

export function testStageGeometry(
  { workers = 3, ...overrides }: Partial<LayoutInput> & { readonly workers?: number } = {},
  needs: Partial<PodNeeds> = {},
): StageGeometry {
  const layout = stageLayout({
    area: PROJECTOR,
    zoom: 1,
    isNear: false,
    masters: machines("master", 3),
    zones: [{ name: "", workers: machines("worker", workers) }],
    cloud: true,
    podsOnMasters: false,
    sized: false,
    ...overrides,
  });
  const all = { slots: 4, letters: 9, volumes: false, opened: [], named: [], ...needs };
  const pods = new Map([...layout.plans].map(([id, plan]) => [id, placePods(plan, all)]));
  return {
    ...layout,
    pods,
    ...placeServices(layout, {
      ...NO_SERVICES,
      cards: [{ id: "default/web", from: "users", width: 208, isWired: true }],
    }),
  };
}
