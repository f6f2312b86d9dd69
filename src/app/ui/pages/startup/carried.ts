/** Opens the files of a saved `kubarium.html` as if they were dropped. Nothing here replaces stored work. */
import type { CarriedContent } from "../../../../shared/contracts/one-file";
import { baseName } from "../../../../shared/text/path";
import { persistenceMessages } from "../../../i18n/persistence";
import { ownCatalogs } from "../../core/incidents/catalog-source";
import { openIncident } from "../../core/incidents/open-incident";
import { carriedLabs } from "../../core/labs/lab-source";
import { openLab } from "../../core/labs/open-lab";
import { hasLayer, type PickedFile } from "../../core/navigation/layers";
import { requestLesson } from "../../core/navigation/lesson-request";
import { openLayer, useNavigation } from "../../core/navigation/navigation";
import { cannotOpen, openPicked } from "../../core/persistence/files";
import type { TextFile } from "../../core/persistence/manifests";
import { listOf } from "../../core/persistence/path-list";
import { showRequestedViews } from "../../core/persistence/startup";
import { trackWork } from "../../core/scheduling/pending-work";
import { coverStageDuring } from "../../core/session/startup-progress";
import { setPendingLesson, toast } from "../../core/settings/ui-store";
import { progressLoaded, useProgress } from "../../core/progress/progress-store";
import { bytesOfAddress } from "../../teach/deck/images/data-address";
import { isImageAddress, itemsOf, itemsToOpen, type CarriedItem } from "./carried-items";

async function toPicked({ name, content }: TextFile): Promise<PickedFile> {
  const data = isImageAddress(content) ? await bytesOfAddress(content) : content;
  return { path: name, file: new File([data], baseName(name)) };
}

const namesOf = ({ kind, file, beside }: CarriedItem): string =>
  kind === "other" ? listOf([file, ...beside].map(({ name }) => name)) : file.name;

/** Undefined for a lab with errors, which then opens like a dropped one, and shows them. */
const labKeyOf = (item: CarriedItem): string | undefined =>
  carriedLabs().find(({ file }) => file?.name === item.file.name)?.key;

const catalogKeyOf = (item: CarriedItem): string | undefined =>
  ownCatalogs.carried().find(({ file }) => file?.name === item.file.name)?.key;

async function addDeck({ file, beside }: CarriedItem): Promise<void> {
  const { addDeckFile } = await import("../../teach/deck/commands");
  const assets = beside.map((image) => ({
    path: image.name,
    read: async () => (await toPicked(image)).file,
  }));
  await addDeckFile(file.name, file.content, assets);
}

async function openLesson(file: TextFile): Promise<void> {
  await progressLoaded;
  if (useProgress.getState().place?.source === file.content) return requestLesson("continue");
  openLayer({ name: "lesson" });
  setPendingLesson({ name: baseName(file.name), content: file.content, isCarried: true });
}

async function open(item: CarriedItem): Promise<void> {
  const { kind, file, beside } = item;
  const key = labKeyOf(item);
  if (key !== undefined) return openLab(key);
  const catalog = catalogKeyOf(item);
  if (catalog !== undefined) return openIncident(undefined, catalog);
  if (kind === "deck") return openLayer({ name: "deck" });
  // `kubarium.ready` does not wait for the stored progress.
  if (kind === "lesson") return void trackWork(openLesson(file).catch(cannotOpen(file.name)));
  await openPicked(await Promise.all([file, ...beside].map(toPicked)));
  if (kind === "session") showRequestedViews(useNavigation.getInitialState());
}

const tryToOpen = (item: CarriedItem): Promise<void> => open(item).catch(cannotOpen(namesOf(item)));

/** The course page lists the labs, and Teach the decks. A catalog is in use if one of the addresses names it. */
function isListed(item: CarriedItem, addresses: string): boolean {
  const catalog = catalogKeyOf(item);
  return catalog === undefined
    ? item.kind === "deck" || labKeyOf(item) !== undefined
    : addresses.includes(catalog);
}

async function openItems(
  items: readonly CarriedItem[],
  opened: readonly CarriedItem[],
  addresses: string,
): Promise<void> {
  const words = persistenceMessages();
  // The deck that is added last is the listed one.
  for (const deck of items.filter(({ kind }) => kind === "deck").toReversed())
    await addDeck(deck).catch(cannotOpen(namesOf(deck)));
  for (const item of opened) await tryToOpen(item);
  for (const item of items)
    if (!opened.includes(item) && !isListed(item, addresses))
      toast("info", words.oneFile.alsoCarried, namesOf(item), {
        label: words.open,
        onClick: () => void tryToOpen(item),
      });
}

/** Resolves when the files are open, or when they wait for the user's consent to a controller. */
export function openCarried(
  { files, address: start }: CarriedContent,
  address: URL,
  isAtStart: boolean,
  stageReady: Promise<unknown>,
): Promise<void> {
  const items = itemsOf(files);
  const opened = itemsToOpen(items, address, isAtStart);
  const work = stageReady.then(() => openItems(items, opened, `${start} ${address.search}`));
  if (opened.some(({ kind }) => kind === "session")) void coverStageDuring(work);
  return new Promise((resolve) => {
    const stop = useNavigation.subscribe((state) => hasLayer(state, "sandbox") && resolve());
    void work.finally(stop).finally(resolve);
  });
}
