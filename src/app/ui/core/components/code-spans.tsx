import type { ReactNode } from "react";

/** Draws the parts of a plain text that are in backticks as code. */
export const withCodeSpans = (words: string): ReactNode =>
  words.split(/`([^`]+)`/).map((part, at) =>
    at % 2 === 0 ? (
      part
    ) : (
      <code key={at} translate="no">
        {part}
      </code>
    ),
  );
