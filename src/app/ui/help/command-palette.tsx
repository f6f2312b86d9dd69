/** Command palette (Ctrl/Cmd+K): finds entities and actions by name. */
import { clsx } from "clsx";
import { Command, useCommandState } from "cmdk";
import type { ReactNode } from "react";
import { FLOATING_CARD } from "../components/card";
import { DIALOG_OVERLAY } from "../components/dialog";
import { allFaultActions } from "../actions/fault-actions";
import { keyOf } from "../actions/keys";
import { contextOf, isEnabled, paletteEntries, perform } from "../actions/registry";
import { text } from "../../i18n/text";
import { currentScene, listsOf, useCluster } from "../store/cluster-store";
import type { Entity } from "../store/entity-mark";
import { closeLayer, inspect, setLayerOpen } from "../store/navigation";
import { useDictionary } from "../glossary/dictionary";
import { usePresentScale } from "./present-scale";
import { openGlossaryTerm } from "./help-store";

const MAX_ENTITIES = 300;

interface EntityItem {
  readonly entity: Entity;
  readonly name: string;
  readonly note: string;
}

function entityItems(): readonly EntityItem[] {
  const scene = currentScene();
  if (!scene) return [];
  const { masters, workers, workloads } = listsOf(useCluster.getState());
  const found: EntityItem[] = [];
  for (const id of workloads) {
    const { kind = "", name = "" } = scene.workloads[id] ?? {};
    found.push({ entity: { kind: "workload", id }, name, note: kind });
  }
  for (const { id, name, type } of Object.values(scene.services)) {
    const note = type === "Ingress" || type === "Gateway" ? type : "Service";
    found.push({ entity: { kind: "service", id }, name, note });
  }
  for (const { id, name } of Object.values(scene.policies))
    found.push({ entity: { kind: "policy", id }, name, note: "NetworkPolicy" });
  for (const { id, name } of Object.values(scene.volumes))
    found.push({ entity: { kind: "volume", id }, name, note: "PersistentVolumeClaim" });
  for (const id of [...masters, ...workers]) {
    found.push({ entity: { kind: "host", id }, name: id, note: scene.hosts[id]?.kind ?? "" });
  }
  for (const pod of Object.values(scene.pods)) {
    if (found.length >= MAX_ENTITIES) break;
    if (!pod.system) found.push({ entity: { kind: "pod", id: pod.uid }, name: pod.name, note: pod.node });
  }
  return found;
}

/** Scores a row. Every word of the query must occur, and prefix matches rank first. */
export function matchScore(row: string, typed: string): number {
  const low = row.toLowerCase();
  const wanted = typed.toLowerCase().trim();
  if (!wanted.split(/\s+/).every((word) => low.includes(word))) return 0;
  return low.startsWith(wanted) ? 1 : 0.5;
}

const close = (): void => closeLayer("palette");

/** There are many faults, so they appear only with a query. "Break" matches all of them. */
function FaultItems(): ReactNode {
  const hasQuery = useCommandState(({ search }) => search !== "");
  const context = contextOf();
  return [...(hasQuery ? allFaultActions(context) : [])].map(([label, action]) => (
    <Command.Item
      key={label}
      value={`${text.menu.break} ${label} ${action.id}`}
      className="menu-item"
      onSelect={() => {
        close();
        perform(action, context);
      }}
    >
      {label}
      <small className="none">{action.note}</small>
    </Command.Item>
  ));
}

/** Glossary terms, which open in Help. */
function GlossaryItems(): ReactNode {
  const dictionary = useDictionary();
  return Object.entries(dictionary?.glossary ?? {}).map(([word, { name, as = "" }]) => (
    <Command.Item
      key={word}
      value={`${name} ${as} ${text.help.words}`}
      className="menu-item"
      onSelect={() => {
        close();
        openGlossaryTerm(name);
      }}
    >
      {text.help.words}: {name}
    </Command.Item>
  ));
}

/** @param props.children extra rows supplied by other components */
export function CommandPalette({ children }: { readonly children?: ReactNode }): ReactNode {
  const context = contextOf();
  const zoom = usePresentScale();
  return (
    <Command.Dialog
      open
      onOpenChange={(palette) => setLayerOpen({ name: "palette" }, palette)}
      label={text.palette.label}
      className="w-[560px] max-w-full"
      style={{ zoom }}
      filter={matchScore}
      overlayClassName={DIALOG_OVERLAY}
      contentClassName={clsx(
        FLOATING_CARD,
        "fixed left-1/2 top-[12vh] z-50 w-max max-w-[94vw] -translate-x-1/2 overflow-hidden",
      )}
    >
      <Command.Input
        className="mono h-11 w-full border-b border-line px-4 text-[14px] font-medium outline-none"
        placeholder={text.palette.placeholder}
      />
      <Command.List className="max-h-[50vh] scroll-py-2 overflow-auto p-1.5">
        <Command.Empty className="p-4 text-mut">{text.palette.empty}</Command.Empty>
        {entityItems().map(({ entity, name, note }) => (
          <Command.Item
            key={`${entity.kind}:${entity.id}`}
            value={`${name} ${note} ${entity.id}`}
            className="menu-item"
            onSelect={() => {
              close();
              inspect(entity);
            }}
          >
            <span className="mono">{name}</span>
            <span className="text-[11px] text-dim">{note}</span>
          </Command.Item>
        ))}
        {paletteEntries(context).map(({ id, label, action, context: on }) => (
          <Command.Item
            key={id}
            value={`${label} ${id}`}
            className="menu-item"
            disabled={!isEnabled(action, on)}
            onSelect={() => {
              close();
              perform(action, on);
            }}
          >
            {label}
            {on.entity === context.entity && <kbd>{keyOf(action)}</kbd>}
            {action.disabledReason?.(on) && <small className="none">{action.disabledReason(on)}</small>}
          </Command.Item>
        ))}
        {children}
        <FaultItems />
        <GlossaryItems />
      </Command.List>
    </Command.Dialog>
  );
}
