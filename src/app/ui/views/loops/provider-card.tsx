/** The cloud provider with its disks and load balancers, and a worker's folders. */
import { Folder, HardDrive, Network, type LucideIcon } from "lucide-react";
import type { ReactNode } from "react";
import type { DiskView, LoopsView, ProviderView } from "../../../../scene/loops/types";
import { loopsMessages } from "../../../i18n/loops";
import { ComponentIcon } from "../../core/components/component-icon";
import { entityMark } from "../../core/navigation/entity-mark";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { styleOf, type Rect } from "../shared/kit/geometry";
import { useTruth } from "../shared/use-scene";
import { widthOf } from "./loop-text";
import { itemGrid } from "./provider-place";
import { useSelectedMark } from "./use-instance";
import "./provider.css";

interface Item {
  readonly id: string;
  readonly icon: LucideIcon;
  /** The wordings of the first line, the second line and a single line, each with the longest first. */
  readonly title: readonly string[];
  readonly detail: readonly string[];
  readonly brief: readonly string[];
  readonly label: string;
  readonly about: readonly string[];
  readonly attributes: Readonly<Record<string, string>>;
}

function diskItem({ name, gib, zone, nodes, claim, formerClaim, shortName, about }: DiskView): Item {
  const words = loopsMessages().provider;
  const [own, size] = [claim || shortName, `${gib}Gi`];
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
    about,
    attributes: { "data-disk": name, "data-disk-zone": zone, "data-attached-to": nodes.join(" ") },
  };
}

function balancerItem({ service, ip }: ProviderView["loadBalancers"][number]): Item {
  const { loadBalancer } = loopsMessages().provider;
  const label = `${loadBalancer} ${ip}`;
  const texts = { title: [loadBalancer], detail: [ip], brief: [label, ip], label };
  return { id: service, icon: Network, ...texts, about: [service], attributes: { "data-load-balancer": ip } };
}

/** The widths of an item's padding, and of its icon (em). */
const [PADDING, ICON] = [0.9, 1.35];

const fitting = (wordings: readonly string[], width: number): string | undefined =>
  wordings.find((wording) => widthOf(wording) <= width) ?? wordings.at(-1);

interface ProviderProps {
  readonly provider: ProviderView;
  readonly box: Rect;
  readonly font: number;
  /** The ids that the step names, if it calls the provider. */
  readonly called: readonly string[] | undefined;
}

export function ProviderCard({ provider, box, font, called }: ProviderProps): ReactNode {
  const words = loopsMessages();
  const mark = entityMark("host", "cloud");
  const isSelected = useSelectedMark() === mark;
  const isSilent = useCluster((state) => sceneOf(state)?.cloud.up === false);
  const isDown = useTruth() && isSilent;
  const all = [...provider.disks.map(diskItem), ...provider.loadBalancers.map(balancerItem)];
  const { head, cells, hasTwoLines } = itemGrid(box, font, all.length);
  const isActing = ({ about }: Item): boolean => about.some((id) => called?.includes(id));
  const kept = new Set(
    [...all.filter(isActing), ...all.filter((item) => !isActing(item))].slice(0, cells.length),
  );
  const items = all.filter((item) => kept.has(item));
  const hidden = all.length - items.length;
  const title = fitting(words.provider.names, head.w / font - ICON - PADDING - (hidden > 0 ? 2.4 : 0));
  return (
    <section className="contents" aria-label={words.provider.names[0]} data-provider>
      <div
        className="loops-card loops-provider"
        style={styleOf(box)}
        data-entity={mark}
        data-selected={isSelected || undefined}
        data-failing={isDown || undefined}
      >
        {all.length === 0 && words.provider.empty}
      </div>
      <div className="loops-head" style={styleOf(head)}>
        <button type="button" className="flex items-center gap-[0.35em] font-semibold" data-entity={mark}>
          <ComponentIcon name="cloud" />{" "}
          {isDown ? <span className="text-bad">{words.unreachable}</span> : title}
        </button>
        {hidden > 0 && (
          <span className="text-mut" title={words.more(hidden)} data-more={hidden}>
            +{hidden}
          </span>
        )}
      </div>
      {items.map((item, at) => {
        const cell = cells[at] ?? box;
        const width = cell.w / font - PADDING;
        return (
          <div
            key={item.id}
            className="loops-resource"
            style={styleOf(cell)}
            role="img"
            aria-label={item.label}
            title={item.label}
            data-acting={isActing(item) || undefined}
            {...item.attributes}
          >
            <item.icon size="1em" aria-hidden />
            <b>{fitting(hasTwoLines ? item.title : item.brief, width - ICON)}</b>
            {hasTwoLines && <span>{fitting(item.detail, width)}</span>}
          </div>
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
    <div
      className="loops-resource"
      style={styleOf(box)}
      role="img"
      aria-label={label}
      title={label}
      data-folders={folders.length}
    >
      <Folder size="1em" aria-hidden />
      <b>{fitting(wordings, box.w / font - PADDING - ICON)}</b>
    </div>
  );
}
