/** Turns a slide's objects into a folder, with comments on what a reader needs to know before applying it. */
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import type { Prerequisite, SlideObject, SlideObjects } from "../../../../shared/contracts/slide-objects";
import { slideFileMessages } from "../../../i18n/slide-files";

/** kubectl skips it, and it sorts first. */
const PREREQUISITES = "0-prerequisites.sh";
const MAX_NAME_LENGTH = 40;
/** The value of a changed field can be a whole file. */
const MAX_VALUE_LENGTH = 200;

/** A title or a key can contain any character, and must not end its comment. */
const comments = (texts: readonly string[]): string =>
  texts
    .flatMap((text) => text.split("\n"))
    .map((line) => `# ${line.replaceAll(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\ufffe\uffff]/gu, " ")}\n`)
    .join("");

const shortened = (value: string): string =>
  value.length > MAX_VALUE_LENGTH ? `${value.slice(0, MAX_VALUE_LENGTH)}…` : value;

function notesOn(object: SlideObject, hasPrerequisites: boolean): readonly string[] {
  const words = slideFileMessages();
  const { images, provisioner, needsAddOn, isCreatedLater, laterChanges, isDeleted } = object;
  return [
    hasPrerequisites ? words[needsAddOn ? "needsAddOn" : "runFirst"](PREREQUISITES) : [],
    images.flatMap(({ name, exists, substitute }) =>
      exists
        ? [
            words.simulatedImage(name),
            substitute === null ? words.replaceImage : words.substitute(substitute),
          ]
        : words.missingImage(name),
    ),
    provisioner === null ? [] : words.provisioner(provisioner),
    isCreatedLater ? words.createdLater : [],
    laterChanges.length > 0 ? words.changedLater : [],
    laterChanges.map(({ path, value }) => `  ${path}: ${shortened(value ?? words.removed)}`),
    isDeleted ? words.deleted : [],
  ].flat();
}

function prerequisitesText(source: string, prerequisites: readonly Prerequisite[]): string {
  const words = slideFileMessages();
  const lines = prerequisites.map(({ line, purpose }, index) =>
    purpose === prerequisites[index - 1]?.purpose
      ? `${line}\n`
      : `\n${comments([words.purposes[purpose]])}${line}\n`,
  );
  return comments([source, words.prerequisites]) + lines.join("");
}

/** The title's first words, such as `a-claim-gets-a-volume`. */
function folderName(title: string): string {
  const words = title
    .toLowerCase()
    .replaceAll(/['’]/g, "")
    .match(/[\p{L}\p{M}\p{N}]+/gu) ?? ["slide"];
  const name = words.join("-");
  const end = name.length > MAX_NAME_LENGTH ? name.lastIndexOf("-", MAX_NAME_LENGTH) : -1;
  return end < 0 ? name : name.slice(0, end);
}

export interface SlideFolder {
  readonly name: string;
  /** The objects' files come last, in their order. Their numbers make kubectl keep it. */
  readonly files: readonly ManifestFile[];
}

/** @param source the first comment of each file */
export function slideFolder(
  title: string,
  { objects, prerequisites }: SlideObjects,
  source = slideFileMessages().source(title),
): SlideFolder {
  const hasPrerequisites = prerequisites.length > 0;
  const digits = String(objects.length).length;
  const files = objects.map((object, index) => ({
    name: `${String(index + 1).padStart(digits, "0")}-${object.file.name}`,
    text: comments([source, ...notesOn(object, hasPrerequisites)]) + object.file.text,
  }));
  const script = hasPrerequisites
    ? [{ name: PREREQUISITES, text: prerequisitesText(source, prerequisites) }]
    : [];
  return { name: folderName(title), files: [...script, ...files] };
}
