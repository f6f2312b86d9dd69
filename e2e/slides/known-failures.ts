/** Slides that fail the check until they get a new picture or new content. */
import type { Rule } from "./step-problems";

interface KnownFailure {
  readonly lecture: string;
  readonly slides: readonly number[];
  readonly rules: readonly Rule[];
  readonly needs: string;
}

export const KNOWN_FAILURES: readonly KnownFailure[] = [
  { lecture: "storage", slides: [17], rules: ["picture"], needs: "more than one card in its opening" },
];
