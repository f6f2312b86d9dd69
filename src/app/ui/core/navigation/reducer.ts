/** All transitions of the navigation state, as a pure reducer. */
import type { InsidePlace, InsideState } from "../../../../shared/contracts/components";
import { DEFAULT_VIEW, type ViewName, type ViewState } from "../../../../shared/contracts/views";
import type { Entity } from "./entity-mark";
import {
  findLayer,
  LAYER_RULES,
  layersClosedBy,
  LEVELS,
  type Layer,
  type LayerName,
  type LayerOf,
  type NavigationState,
} from "./layers";

export type NavigationAction =
  /** Shows a layer. A view also closes the views that would hide it. */
  | { readonly type: "open"; readonly layer: Layer; readonly selected?: Entity | null }
  /** Adds or replaces a layer, and leaves the views above it open. */
  | { readonly type: "put"; readonly layer: Layer }
  | { readonly type: "close"; readonly names: readonly LayerName[] }
  | { readonly type: "select"; readonly selected: Entity | null }
  | { readonly type: "show-diagram"; readonly view: ViewName }
  /** Changes that name a view also replace its `DiagramParts`. */
  | { readonly type: "update-diagram"; readonly changes: Partial<ViewState> }
  | { readonly type: "update-inside"; readonly changes: Partial<LayerOf<"inside">> }
  /** Adopts the inside view and tour of a class's teacher. */
  | { readonly type: "mirror-inside"; readonly inside: InsideState }
  /** The browser went back to an entry with `depth` open layers. */
  | { readonly type: "back"; readonly depth: number }
  /** `clear-stage`: a lesson needs the stage, and takes over playback. `reset`: the cluster was replaced. */
  | { readonly type: "escape" | "clear-stage" | "reset" | "user-action" | "branch-change" };

export const INITIAL_NAVIGATION: NavigationState = { diagram: DEFAULT_VIEW, selected: null, layers: [] };

const levelOf = ({ name }: Layer): number => LEVELS.indexOf(LAYER_RULES[name].level);

const excludes = (a: Layer, b: Layer): boolean => LAYER_RULES[a.name].excludes?.includes(b.name) ?? false;

/** Keeps the state's identity if no layer matches. */
function remove(state: NavigationState, matches: (layer: Layer) => boolean | undefined): NavigationState {
  return state.layers.some(matches)
    ? { ...state, layers: state.layers.filter((layer) => !matches(layer)) }
    : state;
}

const close = (state: NavigationState, ...names: readonly LayerName[]): NavigationState =>
  remove(state, ({ name }) => names.includes(name));

function put(state: NavigationState, layer: Layer): NavigationState {
  const { layers } = remove(
    state,
    (other) => other.name === layer.name || excludes(other, layer) || excludes(layer, other),
  );
  return { ...state, layers: [...layers, layer].toSorted((a, b) => levelOf(a) - levelOf(b)) };
}

const closeViewsAbove = (state: NavigationState, level: number): NavigationState =>
  remove(state, (layer) => LAYER_RULES[layer.name].isView && levelOf(layer) > level);

function open(state: NavigationState, layer: Layer): NavigationState {
  // The inside view and the tour use the stage's area, so close everything that would cover them.
  if (layer.name === "inside" || layer.name === "tour")
    return put(
      closeViewsAbove(close({ ...state, selected: null }, "create", "legend", "cutting"), levelOf(layer)),
      layer,
    );
  return put(LAYER_RULES[layer.name].isView ? closeViewsAbove(state, levelOf(layer)) : state, layer);
}

/** Escape closes the other layers first, then clears the selection, and closes the dock last. */
function escape(state: NavigationState): NavigationState {
  const top = layersClosedBy(state, "escape").at(-1);
  if (top && (top.name !== "dock" || state.selected === null)) return close(state, top.name);
  return state.selected === null ? state : { ...state, selected: null };
}

function updateInside(state: NavigationState, changes: Partial<LayerOf<"inside">>): NavigationState {
  const inside = findLayer(state, "inside");
  return inside ? put(state, { ...inside, ...changes }) : state;
}

const withDefaultRound = (place: InsidePlace): InsidePlace =>
  place.round !== undefined || place.behind || place.call
    ? { ...place, round: undefined, behind: undefined, call: undefined }
    : place;

/** Releases the inside view's chosen round, so that it shows the latest one. */
function releaseRound(state: NavigationState, changes?: Partial<LayerOf<"inside">>): NavigationState {
  const place = findLayer(state, "inside")?.place;
  return place ? updateInside(state, { ...changes, place: withDefaultRound(place) }) : state;
}

function mirrorInside(state: NavigationState, inside: InsideState): NavigationState {
  const { place, following, told: station, stop = 0, offset, trace, showsDetails = false } = inside;
  const layers: readonly (Layer | false | null)[] = [
    following && { name: "tour", stop, offset, trace },
    place && { name: "inside", place, station, showsDetails },
  ];
  return layers.reduce((next, layer) => (layer ? put(next, layer) : next), close(state, "tour", "inside"));
}

function transition(state: NavigationState, action: NavigationAction): NavigationState {
  const tour = findLayer(state, "tour");
  switch (action.type) {
    case "open":
      return open(
        action.selected === undefined ? state : { ...state, selected: action.selected },
        action.layer,
      );
    case "put":
      return put(state, action.layer);
    case "close":
      return close(state, ...action.names);
    case "select":
      return action.selected === state.selected ? state : { ...state, selected: action.selected };
    case "show-diagram":
      return {
        // A tour keeps its step in another view that can draw it.
        ...closeViewsAbove(
          close(action.view === state.diagram.view ? close(state, "tour") : state, "cutting"),
          -1,
        ),
        diagram: { ...state.diagram, view: action.view, row: null, chart: undefined },
      };
    case "update-diagram": {
      const {
        parts: _parts,
        newParts: _newParts,
        loops: _loops,
        release: _release,
        hiddenKinds: _hidden,
        showsScaling: _scaling,
        chart: _chart,
        ...whole
      } = state.diagram;
      return { ...state, diagram: { ...(action.changes.view ? whole : state.diagram), ...action.changes } };
    }
    case "update-inside":
      return updateInside(state, action.changes);
    case "mirror-inside":
      return mirrorInside(state, action.inside);
    case "escape":
      return escape(state);
    case "back":
      return close(
        state,
        ...layersClosedBy(state, "back")
          .slice(action.depth)
          .map(({ name }) => name),
      );
    case "clear-stage":
      return close(state, "what-if");
    case "reset":
      return {
        diagram: { ...DEFAULT_VIEW, view: state.diagram.view, depth: state.diagram.depth },
        selected: null,
        layers: state.layers.filter(
          (layer) => !LAYER_RULES[layer.name].perSession || "outlastsSession" in layer,
        ),
      };
    case "user-action":
      // The tour of a request keeps its stop while the user fixes the cause of a failure.
      return releaseRound(tour && tour.trace === undefined ? put(state, { name: "tour", stop: 0 }) : state);
    case "branch-change":
      // Round ids are reused across branches.
      return tour ? close(state, "tour", "inside") : releaseRound(state, { station: null });
  }
}

/** Returns the same state if the action changes nothing. */
export function reduceNavigation(state: NavigationState, action: NavigationAction): NavigationState {
  const next = transition(state, action);
  return remove(next, ({ name }) => LAYER_RULES[name].requires?.(next) === false);
}
