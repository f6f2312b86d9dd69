/** The forms of the picture, for the kit's frame. */
import type { Fit, Form } from "../shared/kit/forms";
import { minWidthOf, structureOf, type Shape, type Structure } from "./columns";
import type { Card, Drawing } from "./drawing";
import { layOut, type Layout } from "./layout";
import { linesOf, type Line } from "./routing";
import { sum } from "./sizes";
import { MANY_TIERS } from "./tiers";
import { MAX_NAMED_PODS } from "./workload-layout";

const SHAPES = {
  column: { isStacked: false, isColumn: true, isCompact: false },
  rows: { isStacked: false, isColumn: false, isCompact: false },
  compact: { isStacked: false, isColumn: false, isCompact: true },
  folded: { isStacked: false, isColumn: false, isCompact: false, isFolded: true },
  "folded-compact": { isStacked: false, isColumn: false, isCompact: true, isFolded: true },
  named: { isStacked: false, isColumn: false, isCompact: true, keepsNames: true },
  "stacked-named": { isStacked: true, isColumn: false, isCompact: true, keepsNames: true },
  narrow: { isStacked: false, isColumn: false, isCompact: true },
  stacked: { isStacked: true, isColumn: false, isCompact: false },
  "stacked-compact": { isStacked: true, isColumn: false, isCompact: true },
} as const satisfies Record<string, Shape>;

export type FormName = keyof typeof SHAPES;

export interface Plan {
  readonly forms: readonly Form<FormName>[];
  readonly arrange: (fit: Fit<FormName>) => { readonly layout: Layout; readonly lines: readonly Line[] };
}

const withoutKind = (card: Card): Card => ({ ...card, kind: "" });

/** The form `narrow` reserves no room for the kinds in the headings, so that the picture need not scroll sideways. */
const withoutKinds = (drawing: Drawing): Drawing => ({
  ...drawing,
  entries: drawing.entries.map(withoutKind),
  tiers: drawing.tiers.map((tier) => ({
    ...tier,
    fronts: tier.fronts.map(withoutKind),
    used: tier.used.map(withoutKind),
    workload: tier.workload && withoutKind(tier.workload),
  })),
});

/** From this many replicas, a single column of pods has no room for a rollout. */
const MIN_FOLDED_PODS = 4;
/** More pods of a workload are always squares. */
const MAX_PODS_WITH_NAMES = 30;

const folded = (drawing: Drawing): Drawing => ({
  ...drawing,
  entries: [...drawing.entries, ...drawing.tiers.flatMap(({ fronts }) => fronts)],
  tiers: drawing.tiers.map((tier) => ({ ...tier, fronts: [] })),
});

/** The forms that suit only some drawings, in the order of preference. All of them name each pod. */
function preferredForms({ entries, tiers }: Drawing, { callsOf }: Structure): FormName[] {
  const counts = tiers.map(({ pods }) => pods.length);
  const most = Math.max(0, ...counts);
  const [first] = tiers;
  if (first === undefined || most > MAX_PODS_WITH_NAMES) return [];
  const isSingle = tiers.flatMap(({ fronts }) => fronts).length === 1;
  // Routes and calls need lanes, which a folded picture does not have.
  const hasLanes = entries.some(({ rules }) => rules) || callsOf.get(first.key)?.length !== 0;
  const folds =
    isSingle && tiers.length === 1 && !hasLanes && !first.used[0] && first.want >= MIN_FOLDED_PODS;
  const candidates = [
    ["folded", folds],
    ["column", isSingle && sum(counts) <= MAX_NAMED_PODS],
    ["folded-compact", folds],
    ["named", most > MAX_NAMED_PODS],
    ["stacked-named", most > MAX_NAMED_PODS],
  ] as const;
  return candidates.flatMap(([name, suits]) => (suits ? name : []));
}

export function planOf(drawing: Drawing): Plan {
  const structure = structureOf(drawing);
  // A large picture scrolls at the smallest font, so no other is worth trying.
  const isLarge = drawing.tiers.length > MANY_TIERS;
  const preferred = preferredForms(drawing, structure);
  const names: readonly FormName[] = isLarge
    ? ["compact", "stacked-compact"]
    : [...preferred, "rows", "compact", "stacked", "stacked-compact", "narrow"];
  const narrow = withoutKinds(drawing);
  const drawingIn = (name: FormName): Drawing =>
    name === "narrow" ? narrow : "isFolded" in SHAPES[name] ? folded(drawing) : drawing;
  const widthOf = (name: FormName): number => minWidthOf(drawingIn(name), structure, SHAPES[name]);
  const forms = names.map((name): Form<FormName> => {
    const { isStacked } = SHAPES[name];
    // An upright frame tries the narrowest form first, which must be the detailed one.
    const w =
      isStacked && !isLarge ? Math.max(widthOf("stacked"), widthOf("stacked-compact")) : widthOf(name);
    const h: Form["h"] = (size) => layOut(drawingIn(name), structure, SHAPES[name], { w: size.w }).h;
    if (isLarge || name === "narrow") return { name, w, h, maxScale: 0 };
    // Names at the screen's own font are better than squares at a larger one.
    return { name, w, h, ...(preferred.includes("named") && !preferred.includes(name) && { maxScale: 1 }) };
  });
  return {
    forms,
    arrange: ({ form, font, w, h }) => {
      const layout = layOut(drawingIn(form), structure, SHAPES[form], { w: w / font, h: h / font });
      return { layout, lines: linesOf(drawingIn(form), structure, layout) };
    },
  };
}
