/** The forms of the picture, for the kit's frame. */
import type { Fit, Form } from "../shared/kit/forms";
import { minWidthOf, structureOf, type Shape } from "./columns";
import type { Card, Drawing } from "./drawing";
import { layOut, type Layout } from "./layout";
import { linesOf, type Line } from "./routing";
import { MANY_TIERS } from "./tiers";
import { MAX_NAMED_PODS } from "./workload-layout";

const SHAPES = {
  column: { isStacked: false, isColumn: true, isCompact: false },
  rows: { isStacked: false, isColumn: false, isCompact: false },
  compact: { isStacked: false, isColumn: false, isCompact: true },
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

export function planOf(drawing: Drawing): Plan {
  const structure = structureOf(drawing);
  const { tiers } = drawing;
  // A large picture scrolls at the smallest font, so no other is worth trying.
  const isLarge = tiers.length > MANY_TIERS;
  const isSingle =
    tiers.flatMap(({ fronts }) => fronts).length === 1 &&
    tiers.flatMap(({ pods }) => pods).length <= MAX_NAMED_PODS;
  const names: readonly FormName[] = isLarge
    ? ["compact", "stacked-compact"]
    : [...(isSingle ? (["column"] as const) : []), "rows", "compact", "stacked", "stacked-compact", "narrow"];
  const narrow = withoutKinds(drawing);
  const drawingIn = (name: FormName): Drawing => (name === "narrow" ? narrow : drawing);
  const widthOf = (name: FormName): number => minWidthOf(drawingIn(name), structure, SHAPES[name]);
  const forms = names.map((name): Form<FormName> => {
    const { isStacked } = SHAPES[name];
    // An upright frame tries the narrowest form first, which must be the detailed one.
    const w =
      isStacked && !isLarge ? Math.max(widthOf("stacked"), widthOf("stacked-compact")) : widthOf(name);
    const h: Form["h"] = (size) => layOut(drawingIn(name), structure, SHAPES[name], { w: size.w }).h;
    return { name, w, h, ...((isLarge || name === "narrow") && { maxScale: 0 }) };
  });
  return {
    forms,
    arrange: ({ form, font, w, h }) => {
      const layout = layOut(drawingIn(form), structure, SHAPES[form], { w: w / font, h: h / font });
      return { layout, lines: linesOf(drawing, structure, layout) };
    },
  };
}
