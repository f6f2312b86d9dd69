/** Parses a step that shows text instead of the slide's picture. */
import { DECK_LIMITS, type StepBody } from "../../../shared/contracts/slides";
import type { ProblemCollector } from "../format/problem";

/** The values of `show=` that make a text step. */
export const TEXT_VIEWS: readonly string[] = ["title", "text"];

const HEADING = /^#{1,2} +(?<title>\S.*)$/;

/**
 * @param rows the lines below the step's own, with the empty ones
 * @param line of the first of them
 */
export function readStepBody(
  rows: readonly string[],
  isTitle: boolean,
  line: number,
  findings: ProblemCollector,
): StepBody {
  const margin = Math.min(...rows.filter((row) => row.trim()).map((row) => row.search(/\S/)));
  const [first = "", ...rest] = rows.map((row) => row.slice(margin).trimEnd());
  const title = HEADING.exec(first)?.groups?.["title"];
  if (title !== undefined && title.length > DECK_LIMITS.title)
    findings.add(line, "long-text", { length: title.length, most: DECK_LIMITS.title });
  const markdown = (title === undefined ? [first, ...rest] : rest).join("\n").trim();
  return { markdown, isTitle, ...(title !== undefined && { title }) };
}
