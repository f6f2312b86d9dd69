/** Says in words what the lines from each card show, for a screen reader and a tooltip. */
import { applicationMessages } from "../../../i18n/application";
import { cardsOf, type Drawing } from "./drawing";
import { titleOf } from "./labels";

/** By the key of a card. */
export function describeLinks(drawing: Drawing): ReadonlyMap<string, string> {
  const words = applicationMessages();
  const names = new Map([
    ...cardsOf(drawing).map((card) => [card.key, titleOf(card)] as const),
    ...drawing.tiers.flatMap(({ pods }) =>
      pods.flatMap((one) => (one ? [[one.pod.uid, one.pod.shortName] as const] : [])),
    ),
  ]);
  const links = drawing.links.filter(({ meaning }) => meaning !== "former");
  return new Map(
    [...Map.groupBy(links, ({ from }) => from)].map(([key, all]) => {
      const sentences = [
        ...Map.groupBy(all, ({ meaning, state, isPodError }) => `${meaning} ${state} ${isPodError}`).values(),
      ].map((group) => {
        const { meaning = "refers", state = "idle", isPodError } = group[0] ?? {};
        const targets = group.map(({ to, pod }) => names.get(meaning === "request" && pod ? pod : to));
        const list = [...new Set(targets)].join(", ");
        if (isPodError) return words.lines.errors(list);
        if (state === "broken" || state === "blocked") return words.lines[state](list);
        return words.lines[meaning === "request" ? state : meaning === "mounts" ? "mounts" : "refers"](list);
      });
      return [key, sentences.join(" ")];
    }),
  );
}
