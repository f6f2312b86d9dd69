/**
 * The words of the language that is shown.
 *
 * Names of components, kinds, reasons and kubectl stay English in every language.
 */
import type { ExportWords } from "./en/exporting";
import type { FaultWords } from "./en/faults";
import type { GapWords } from "./en/gap";
import type { ObjectsWords } from "./en/objects";
import type { SequenceWords } from "./en/sequence";
import { text as english } from "./en/text";
import type { BrowserWords } from "./en/browser";
import type { ClassroomWords } from "./en/classroom";
import type { DeskWords } from "./en/console";
import type { FutureWords } from "./en/futures";
import type { InsideWords } from "./en/inside/words";
import type { KeepWords } from "./en/keeping";
import type { LegendWords } from "./en/legend";
import type { LessonWords } from "./en/lessons";
import type { PhraseWords } from "./en/phrases";
import type { simulated } from "./en/simulated";
import type { Story } from "./en/story";
import type { tries } from "./en/tries";
import type { TwinWords } from "./en/twin";
import type { views } from "./en/views";
import type { WhyWords } from "./en/why";

export * from "./units";

export type Language = "en" | "de";

type Text = typeof english;

/** What another language has; the type is that of the English words, so that none can be missing. */
export interface Words {
  readonly text: Text;
  readonly views: typeof views;
  readonly phrases: PhraseWords;
  readonly story: Story;
  readonly why: WhyWords;
  readonly simulated: typeof simulated;
  readonly tries: typeof tries;
  readonly legend: LegendWords;
  readonly lessons: LessonWords;
  /** The lessons themselves, by the paths of their files. */
  readonly lessonFiles: Readonly<Record<string, string>>;
  readonly classroom: ClassroomWords;
  readonly inside: InsideWords;
  readonly objects: ObjectsWords;
  readonly sequence: SequenceWords;
  readonly faults: FaultWords;
  readonly gap: GapWords;
  readonly exporting: ExportWords;
  readonly desk: DeskWords;
  readonly twin: TwinWords;
  readonly browser: BrowserWords;
  readonly keeping: KeepWords;
  readonly futures: FutureWords;
}

const FOREIGN: Readonly<Record<Exclude<Language, "en">, () => Promise<Words>>> = {
  de: () => import("./de/words").then(({ german }) => german),
};

/** Another language changes it: it is read when something is drawn, never while a module loads. */
export let text: Text = english;

/** All words of another language; null: English is shown, the parts of which are loaded when they are needed. */
export let foreign: Words | null = null;

let asked: Language = "en";

/** Fetches the words of a language and speaks it from now on. @returns false when another was asked for meanwhile */
export async function speak(language: Language): Promise<boolean> {
  asked = language;
  const words = language === "en" ? null : await FOREIGN[language]();
  if (asked !== language) return false;
  foreign = words;
  text = words?.text ?? english;
  return true;
}
