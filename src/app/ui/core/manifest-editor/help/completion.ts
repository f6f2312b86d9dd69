/** Decides whether a key or a value is being typed, and filters and orders its options. */
import type { CompletionContext, CompletionResult } from "@codemirror/autocomplete";
import { isCollection, keyOptions, templateOptions, valueOptions, type Option } from "./options";
import { isAfterObject, isInEmptyDocument, placeAt, type Place } from "./place";
import { descriptionElement } from "./popups";
import { stepInto, stepsTo } from "./schema-path";
import { unquoted } from "./yaml-line";

interface Offer {
  readonly from: number;
  readonly to: number;
  readonly options: readonly Option[];
}

const WORD = /^["']?[\w./:@-]*$/;

/** The options for the last item of `[a, b`. */
function flowItemOffer({ state, pos }: CompletionContext, place: Place): Offer | undefined {
  const typed = /^\[(?:[^[\]{}]*,)? *$/;
  const before = state.sliceDoc(place.lineStart + place.before.valueColumn, pos);
  const start = Math.max(0, before.lastIndexOf(","), before.lastIndexOf(" ")) + 1;
  const steps = stepsTo(state, place.keyNode ?? place.parent);
  const list = steps.at(-1);
  const item = list && stepInto(list, undefined);
  if (item === undefined || !typed.test(before.slice(0, start)) || !WORD.test(before.slice(start)))
    return undefined;
  const to = pos + state.sliceDoc(pos, state.doc.lineAt(pos).to).search(/[\s,\]]|$/);
  return {
    from: pos - before.length + start,
    to,
    options: valueOptions({ state, place, steps: [...steps, item] }),
  };
}

function offerAt(context: CompletionContext, place: Place): Offer | undefined {
  const { state, pos } = context;
  const { before, line, lineStart, parent, keyNode } = place;
  const from = lineStart + before.valueColumn;
  if (before.hasComment || before.dashes.length !== line.dashes.length) return undefined;
  if (before.value.startsWith("[")) return flowItemOffer(context, place);
  // A colon or dash needs its space first.
  const isSeparated = before.valueColumn === 0 || /\s/.test(state.sliceDoc(from - 1, from));
  if (!isSeparated || !WORD.test(state.sliceDoc(from, pos))) return undefined;
  const valueEnd = line.value === "" ? pos : lineStart + line.valueColumn + line.value.length;
  const to = Math.max(
    pos,
    before.key === undefined && keyNode !== undefined ? lineStart + line.keyEnd : valueEnd,
  );
  if (/\s/.test(state.sliceDoc(pos, to))) return undefined;
  if (before.key !== undefined)
    return keyNode && { from, to, options: valueOptions({ state, place, steps: stepsTo(state, keyNode) }) };
  const request = { state, place, steps: stepsTo(state, parent) };
  const schema = request.steps.at(-1)?.schema;
  if (isInEmptyDocument(place))
    return { from, to, options: [...templateOptions(request), ...keyOptions(request)] };
  if (isAfterObject(place) && (context.explicit || from < pos))
    return { from, to, options: [...keyOptions(request), ...templateOptions(request, true)] };
  if (schema === undefined) return undefined;
  if (isCollection(schema)) return { from, to, options: keyOptions(request) };
  return before.dashes.length > 0 ? { from, to, options: valueOptions(request) } : undefined;
}

const PREFIX_RANK = 2;

/** Lower is better. Undefined if the option does not match. */
function rankOf({ label, shortNames }: Option, typed: string): number | undefined {
  const [lowerLabel, lowerTyped] = [label.toLowerCase(), typed.toLowerCase()];
  if (typed === "" || label === typed) return 0;
  if (lowerLabel === lowerTyped || shortNames?.includes(lowerTyped)) return 1;
  if (lowerLabel.startsWith(lowerTyped)) return PREFIX_RANK;
  return /^\D./.test(typed) && lowerLabel.includes(lowerTyped) ? 3 : undefined;
}

/** False if the typed text may be complete, since Enter must then start a new line. */
function isMeant({ role, label }: Option, typed: string, isExplicit: boolean): boolean {
  if (role === "word" && typed !== "") return true;
  if (typed === "" || label === typed) return isExplicit && typed === "";
  // `Certificate` may be a kind of its own, but `Certif` is not.
  if (role === "kind") return !label.startsWith(typed) || /[a-z]/.test(label.charAt(typed.length));
  return role === "fixed";
}

/** Completes from the page's cache, and never waits. */
export function completeManifest(context: CompletionContext): CompletionResult | null {
  const { state, pos, explicit } = context;
  const place = placeAt(state, pos);
  const offer = place && offerAt(context, place);
  if (offer === undefined) return null;
  const { from, to } = offer;
  const typed = unquoted(state.sliceDoc(from, pos));
  // A space that is typed before a word only moves it.
  if (!explicit && typed === "" && to > pos) return null;
  const ranked = offer.options.flatMap((option) => {
    const rank = rankOf(option, typed);
    if (rank === undefined) return [];
    // In a RoleBinding, `role` starts `roleRef` rather than a Role.
    return [{ option, rank, group: option.startsDocument || rank > PREFIX_RANK ? 1 : 0 }];
  });
  const matches = ranked.toSorted((a, b) => a.group - b.group || a.rank - b.rank).map(({ option }) => option);
  if (matches.every(({ label, role }) => label === typed && role !== "word")) return null;
  return {
    from,
    to,
    filter: false,
    options: matches.map(({ description, ...option }, index): Option => ({
      ...option,
      isPreselected: index === 0 && isMeant(option, typed, explicit),
      ...(description && { info: () => descriptionElement(description) }),
    })),
    getMatch: ({ label }) => {
      const start = label.toLowerCase().indexOf(typed.toLowerCase());
      return start < 0 || typed === "" ? [] : [start, start + typed.length];
    },
    update: (_result, _from, _to, next) => completeManifest(next),
  };
}
