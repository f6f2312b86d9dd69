/**
 * Messages of the current language.
 *
 * Names of components, kinds, reasons and kubectl are never translated.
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

/** A complete translation. Typed after the English messages, so that none can be missing. */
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
  /** Translated lesson sources, by file path. */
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

/** Reassigned when the language changes. Read it at render time, never at module load. */
export let text: Text = english;

/** Null for English, whose messages load on demand with each feature. */
export let foreign: Words | null = null;

let asked: Language = "en";

/**
 * Loads a language and makes it current.
 * @returns false if another language was requested meanwhile
 */
export async function speak(language: Language): Promise<boolean> {
  asked = language;
  const words = language === "en" ? null : await FOREIGN[language]();
  if (asked !== language) return false;
  foreign = words;
  text = words?.text ?? english;
  return true;
}
