/** What can be selected, and how it is marked in the page and found there again: `data-entity="kind:id"`. */

/**
 * Every kind of thing on the stage that can be selected and acted on. `keeps`: a link to a session can name it, as it
 * has the same id whenever the session is opened.
 */
export const ENTITY_KINDS = {
  host: { keeps: true },
  process: { keeps: true },
  pod: { keeps: true },
  workload: { keeps: true },
  service: { keeps: true },
  policy: { keeps: true },
  volume: { keeps: true },
  /** Any other object of the API: its id is `resource/namespace/name`. */
  object: { keeps: true },
  /** A cut: its id is both ends, `a|b`; `*` is everyone. */
  link: { keeps: false },
} as const;

export type EntityKind = keyof typeof ENTITY_KINDS;

/** Its id is what the scene calls it. */
export interface Entity {
  readonly kind: EntityKind;
  readonly id: string;
}

const isKind = (kind: string): kind is EntityKind => Object.hasOwn(ENTITY_KINDS, kind);

export const entityMark = (kind: EntityKind, id: string): string => `${kind}:${id}`;

/** Reads a mark; undefined if it is none. */
export function entityOfMark(mark: string): Entity | undefined {
  const colon = mark.indexOf(":");
  const kind = mark.slice(0, Math.max(0, colon));
  const id = mark.slice(colon + 1);
  return isKind(kind) && id !== "" ? { kind, id } : undefined;
}

/** Puts the focus on a thing, where it is drawn as something that can have it. */
export function focusEntity({ kind, id }: Entity): void {
  const mark = CSS.escape(entityMark(kind, id));
  document.querySelector<HTMLElement>(`button[data-entity=${mark}]`)?.focus({ preventScroll: true });
}
