/** Selectable entities, and their marks in the DOM: `data-entity="kind:id"`. */
import type { SymbolType } from "../../../../shared/contracts/stage-symbols";
import { afterFirst } from "../../../../shared/text/path";

/** The kinds of selectable entity. `keeps`: the id is stable when a session is reopened, so a link can refer to it. */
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
  /** A network partition. Its id is both ends, `a|b`; `*` means all hosts. */
  link: { keeps: false },
  /** A drawn element that is neither an object nor a process. Its id is a `SymbolType`, a slash and a name. */
  symbol: { keeps: false },
} as const;

export type EntityKind = keyof typeof ENTITY_KINDS;

/** `id` is the entity's id in the scene. */
export interface Entity {
  readonly kind: EntityKind;
  readonly id: string;
}

const isKind = (kind: string): kind is EntityKind => Object.hasOwn(ENTITY_KINDS, kind);

export const entityMark = (kind: EntityKind, id: string): string => `${kind}:${id}`;

export const symbolMark = (type: SymbolType, name = ""): string => entityMark("symbol", `${type}/${name}`);

/** The process that writes a node's rules, if the entity stands for them. */
export const rulesWriterOf = ({ kind, id }: Entity): Entity | undefined =>
  kind === "symbol" && id.startsWith("rules/")
    ? { kind: "process", id: `${afterFirst(id)}/kube-proxy` }
    : undefined;

/** Parses a mark; undefined if it is invalid. */
export function entityOfMark(mark: string): Entity | undefined {
  const colon = mark.indexOf(":");
  const kind = mark.slice(0, Math.max(0, colon));
  const id = mark.slice(colon + 1);
  return isKind(kind) && id !== "" ? { kind, id } : undefined;
}

/** Focuses the entity's button, if it has one. */
export function focusEntity({ kind, id }: Entity): void {
  const mark = CSS.escape(entityMark(kind, id));
  document.querySelector<HTMLElement>(`button[data-entity=${mark}]`)?.focus({ preventScroll: true });
}
