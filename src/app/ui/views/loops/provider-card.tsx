/** The cloud provider with its disks and load balancers, and a worker's folders. */
import { Folder, HardDrive, Network, type LucideIcon } from "lucide-react";
import type { ReactNode } from "react";
import type { DiskView, LoopsView, ProviderView } from "../../../../scene/loops/types";
import { loopsMessages } from "../../../i18n/loops";
import { text } from "../../../i18n/text";
import { ComponentIcon } from "../../core/components/component-icon";
import { entityMark } from "../../core/navigation/entity-mark";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { Card, Value } from "../shared/kit/card";
import { changeOf, type Change } from "../shared/kit/changes";
import { styleOf, type Rect } from "../shared/kit/geometry";
import { fitting } from "../shared/kit/text";
import { useTruth } from "../shared/use-scene";
import type { Comparison } from "./changes";
import { itemGrid, type ItemGrid, type ProviderNeed } from "./provider-place";
import { useSelectedMark } from "./use-instance";

interface Item {
  readonly id: string;
  readonly icon: LucideIcon;
  /** The wordings of the first line, the second line and a single line, each with the longest first. */
  readonly title: readonly string[];
  readonly detail: readonly string[];
  readonly brief: readonly string[];
  readonly label: string;
  /** The names by which a `point:` line finds a disk. */
  readonly names?: string;
  readonly about: readonly string[];
  readonly attributes?: Readonly<Record<string, string>>;
}

function diskItem({ name, gib, zone, nodes, claim, formerClaim, shortName, about }: DiskView): Item {
  const words = loopsMessages().provider;
  const [own, size] = [claim || formerClaim || shortName, `${gib}Gi`];
  const [place = "", briefPlace = place] = words.attachment(nodes);
  return {
    id: name,
    icon: HardDrive,
    title: [
      ...(formerClaim ? words.releasedDisk(formerClaim) : []),
      `${words.disk} ${own}, ${size}`,
      `${own}, ${size}`,
      own,
    ],
    detail: [`${zone}, ${place}`, `${zone}, ${briefPlace}`, nodes.length > 0 ? briefPlace : zone],
    brief: [`${own}, ${zone}, ${briefPlace}`, `${own}, ${briefPlace}`, own],
    label: words.diskLabel(`${shortName}, ${size}, ${zone}, ${place}`, claim),
    names: `${own} ${name} ${shortName}`,
    about,
    attributes: { "data-disk": name, "data-attached-to": nodes.join(" ") },
  };
}

function balancerItem({ service, ip }: ProviderView["loadBalancers"][number]): Item {
  const { loadBalancer } = loopsMessages().provider;
  const label = `${loadBalancer} ${ip}`;
  const texts = { title: [loadBalancer], detail: [ip], brief: [label, ip], label };
  return { id: service, icon: Network, ...texts, about: [service] };
}

/** The widths of an item's padding, and of its icon (em). */
const [PADDING, ICON] = [0.9, 1.35];

interface PlacedItem extends Item {
  readonly box: Rect;
  readonly isActing: boolean;
  readonly change: Change | undefined;
}

interface PlacedItems extends Omit<ItemGrid, "cells"> {
  readonly placed: readonly PlacedItem[];
  readonly hidden: number;
}

function itemsOf(
  { provider }: LoopsView,
  gone?: Comparison["gone"],
): (Item & { readonly isGone: boolean })[] {
  return [...(provider?.disks ?? []), ...(provider?.loadBalancers ?? [])].map((one) =>
    Object.assign("gib" in one ? diskItem(one) : balancerItem(one), { isGone: gone?.has(one) ?? false }),
  );
}

/** @param called the ids that the step names, if it calls the provider. Their items are the last to be left out. */
export function placeItems(
  { view, before, gone }: Comparison,
  card: Rect,
  font: number,
  called: readonly string[] | undefined,
): PlacedItems {
  const [all, earlier] = [itemsOf(view, gone), before && itemsOf(before)];
  const { cells, ...grid } = itemGrid(card, font, all.length);
  const isActing = ({ about }: Item): boolean => about.some((id) => called?.includes(id));
  const kept = new Set(
    [...all.filter(isActing), ...all.filter((item) => !isActing(item))].slice(0, cells.length),
  );
  const placed: PlacedItem[] = [];
  for (const item of all.filter((one) => kept.has(one))) {
    const was = earlier?.find(({ id }) => id === item.id);
    const change = item.isGone ? "gone" : earlier && changeOf(was?.detail[0], item.detail[0] ?? "");
    placed.push({ ...item, box: cells[placed.length] ?? card, isActing: isActing(item), change });
  }
  return { ...grid, placed, hidden: all.length - placed.length };
}

interface ProviderProps {
  readonly items: PlacedItems;
  readonly box: Rect;
  readonly font: number;
  readonly need: ProviderNeed | undefined;
}

export function ProviderCard({ items, box, font, need }: ProviderProps): ReactNode {
  const { head, placed, hidden, hasTwoLines, scale } = items;
  const words = loopsMessages();
  const mark = entityMark("host", "cloud");
  const isSelected = useSelectedMark() === mark;
  const isSilent = useCluster((state) => sceneOf(state)?.cloud.up === false);
  const isDown = useTruth() && isSilent;
  const title = fitting(words.provider.names, head.w / font / 1.1 - ICON - (hidden > 0 ? 2.4 : 0));
  return (
    <section className="contents" aria-label={words.provider.names[0]} data-provider>
      <Card
        className="loops-placeholder"
        style={{ ...styleOf(box), fontSize: `${scale}em` }}
        isInactive
        isSelected={isSelected}
        isFailing={isDown}
        data-entity={mark}
      >
        {placed.length === 0 && words.provider[need === "disks" ? "noDisk" : "noLoadBalancer"]}
      </Card>
      <div className="loops-head" style={styleOf(head)}>
        <button type="button" className="loops-title" data-entity={mark}>
          <ComponentIcon name="cloud" />{" "}
          {isDown ? <span className="text-bad">{words.unreachable}</span> : title}
        </button>
        {hidden > 0 && (
          <span className="text-mut" title={words.more(hidden)}>
            +{hidden}
          </span>
        )}
      </div>
      {placed.map(({ id, icon: Icon, box: cell, change, isActing, ...item }) => {
        const [width, isGone] = [cell.w / font / scale - PADDING, change === "gone"];
        const label = isGone ? `${item.title[0]}: ${text.pod.deleted}` : item.label;
        const value = (wordings: readonly string[], room: number): ReactNode => (
          <Value isChanged={change === "changed"}>{fitting(wordings, room)}</Value>
        );
        return (
          <Card
            key={id}
            className="loops-resource"
            style={{ ...styleOf(cell), fontSize: `${scale}em` }}
            role="img"
            aria-label={label}
            title={label}
            data-disk-names={item.names}
            isActing={isActing}
            change={change === "changed" ? undefined : change}
            {...(!isGone && item.attributes)}
          >
            <Icon size="1em" aria-hidden />
            <b>{hasTwoLines ? fitting(item.title, width - ICON) : value(item.brief, width - ICON)}</b>
            {hasTwoLines && <small>{value(item.detail, width)}</small>}
          </Card>
        );
      })}
    </section>
  );
}

interface FoldersProps {
  readonly host: string;
  readonly view: LoopsView;
  readonly box: Rect | undefined;
  readonly font: number;
}

export function FolderRow({ host, view, box, font }: FoldersProps): ReactNode {
  const words = loopsMessages().provider;
  const folders = view.folders?.filter(({ node }) => node === host) ?? [];
  const [first] = folders;
  if (!first || !box) return null;
  const name = first.claim || first.shortName;
  const wordings =
    folders.length > 1
      ? [words.folders(folders.length), `${folders.length}`]
      : [`${words.folder} ${name}`, name];
  const label = folders.map(({ path, claim }) => words.folderLabel(path, claim)).join(" ");
  return (
    <Card className="loops-resource" style={styleOf(box)} role="img" aria-label={label} title={label}>
      <Folder size="1em" aria-hidden />
      <b>{fitting(wordings, box.w / font - PADDING - ICON)}</b>
    </Card>
  );
}
