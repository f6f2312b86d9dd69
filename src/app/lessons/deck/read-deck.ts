/** Parses a deck: front matter, and one slide for each heading. docs/writing-decks.md defines the format. */
import { DEFAULT_CLUSTER } from "../../../cluster/default-cluster";
import { MAX_FILE_BYTES } from "../../../shared/contracts/file-limit";
import { DECK_LIMITS } from "../../../shared/contracts/slides";
import { describeInput } from "../../../shared/text/describe-input";
import { readImages } from "../../../shared/text/image-references";
import { readCluster, readFields, textOf } from "../format/front-matter";
import { normalizeLessonFile, rowsOf } from "../format/normalize";
import { readOutline, withoutBlocks, type Section } from "../format/outline";
import { preventsPlaying, ProblemCollector, type Problem } from "../format/problem";
import { DECK_FORMAT, type WrittenDeck, type WrittenSlide } from "./deck";
import { readHead } from "./head-lines";
import { readSlide, type SlideContext } from "./read-slide";
import { BLOCKS } from "./vocabulary";

const FIELDS = ["format", "kind", "title", "description", "cluster"];

type About = Pick<WrittenDeck, "title" | "description" | "isRefused"> & Pick<SlideContext, "cluster">;

const UNTITLED: About = { title: "", description: "", cluster: DEFAULT_CLUSTER, isRefused: false };

function readAbout(head: string | undefined, findings: ProblemCollector): About {
  const read = head === undefined || head.trim() === "" ? undefined : readFields(head, FIELDS, findings);
  if (!read) return UNTITLED;
  const { fields, lineOf } = read;
  const { format = DECK_FORMAT, kind = "deck", title, description, cluster = {} } = fields;
  const [isOtherFormat, isOtherKind] = [
    textOf(format) !== String(DECK_FORMAT),
    textOf(kind).toLowerCase() !== "deck",
  ];
  if (isOtherFormat) findings.add(lineOf("format"), "other-format", { format: describeInput(format) });
  if (isOtherKind) findings.add(lineOf("kind"), "wrong-field", { field: "kind", takes: "deck" });
  return {
    title: textOf(title),
    description: textOf(description),
    cluster: readCluster(cluster, lineOf, findings),
    isRefused: isOtherFormat || isOtherKind,
  };
}

export interface DeckOutline {
  readonly head: string | undefined;
  /** The file's lines, as they were typed. */
  readonly rows: readonly string[];
  /** The parts before the first heading. */
  readonly intro: Section["parts"];
  readonly sections: readonly Section[];
}

export function outlineOfDeck(file: string, findings: ProblemCollector): DeckOutline {
  const { head, first, rows } = normalizeLessonFile(file);
  const sections = readOutline(rows, first, BLOCKS, findings);
  const intro = sections[0]?.isUntitled ? sections[0].parts : undefined;
  return { head, rows: rowsOf(file), intro: intro ?? [], sections: sections.slice(intro ? 1 : 0) };
}

/** A deck's file without its speaker notes. */
export function withoutNotes(file: string): string {
  const { intro, sections } = outlineOfDeck(file, new ProblemCollector());
  const all = [...intro, ...sections.flatMap(({ parts }) => parts)];
  return withoutBlocks(
    file,
    all.filter(({ block }) => block === "say"),
  );
}

const byLine = (a: Problem, b: Problem): number => a.line - b.line;

/** Never throws. A mistake in one slide leaves the others usable. */
export function readDeck(file: string, captionKeys: readonly string[]): WrittenDeck {
  const findings = new ProblemCollector();
  const refused = (title = ""): WrittenDeck => ({
    title,
    description: "",
    intro: "",
    slides: [],
    images: [],
    isRefused: true,
    problems: findings.problems.toSorted(byLine),
  });
  if (file.length > MAX_FILE_BYTES) {
    findings.add(1, "long-file", { length: file.length, most: MAX_FILE_BYTES });
    return refused();
  }
  const outlineFindings = new ProblemCollector();
  const { text, images } = readImages(file);
  const { head, rows, intro, sections } = outlineOfDeck(text, outlineFindings);
  const { title, description, cluster, isRefused } = readAbout(head, findings);
  const excess = sections[DECK_LIMITS.slides];
  if (excess) findings.add(excess.line, "too-many", { what: "slides", most: DECK_LIMITS.slides });
  if (excess || isRefused) return refused(title);
  const within = (from: number, to: number): readonly Problem[] =>
    outlineFindings.problems.filter(({ line }) => line >= from && line <= to);
  const { prose, lines } = readHead(intro, findings);
  const stray = lines[0] ?? intro.find(({ block }) => block !== "")?.line;
  if (stray !== undefined) findings.add(stray, "no-heading", {});
  const slides: WrittenSlide[] = [];
  for (const [i, section] of sections.entries()) {
    const [first, last] = [section.line, (sections[i + 1]?.line ?? rows.length + 1) - 1];
    const own = new ProblemCollector();
    const slide = readSlide(section, {
      first,
      cluster,
      captionKeys,
      findings: own,
      earlierSlides: slides,
      original: (line) => rows[line - 1] ?? "",
    });
    const problems = [...within(first, last), ...own.problems].toSorted(byLine);
    slides.push({ ...slide, lines: { first, last }, problems, isBroken: preventsPlaying(problems) });
  }
  const problems = [...findings.problems, ...within(1, (sections[0]?.line ?? Infinity) - 1)].toSorted(byLine);
  return { title, description, intro: prose, slides, images, problems, isRefused: false };
}
