/** Estimates the width of text, and shortens names. Widths are in em. */
import { clsx } from "clsx";
import { Fragment, type ComponentProps, type ReactNode } from "react";
import { unbrokenWords } from "../../../core/components/unbroken-words";

/** A character of the monospace font, with the letter spacing of a name. */
export const MONO_WIDTH = 0.572;
/** Averages for the proportional font. */
const WIDTHS = { letter: 0.545, capital: 0.68, digit: 0.62, space: 0.27 };

function characterWidth(character: string): number {
  if (character === " ") return WIDTHS.space;
  if (character >= "0" && character <= "9") return WIDTHS.digit;
  return character >= "A" && character <= "Z" ? WIDTHS.capital : WIDTHS.letter;
}

/** Layouts call this for each word at each font, so it allocates nothing. */
export function widthOf(text: string): number {
  let sum = 0;
  for (let at = 0; at < text.length; at++) sum += characterWidth(text.charAt(at));
  return sum;
}

/** The first wording that fits, or else the last. */
export const fitting = (wordings: readonly string[], width: number): string =>
  wordings.find((wording) => widthOf(wording) <= width) ?? wordings.at(-1) ?? "";

/** Lower-case words with hyphens, such as `worker-2`. */
const HYPHENATED = /\b([a-z\d]+(?:-[a-z\d]+)+)/;

/** Keeps each name in a text on one line. */
export const withWholeNames = (text: string): ReactNode =>
  text
    .split(HYPHENATED)
    .map((part, at) => (at % 2 === 0 ? part : <Fragment key={at}>{unbrokenWords(part)}</Fragment>));

/** Names of one workload differ only in this many last characters. */
const SUFFIX = 5;

/** Cuts a name before its suffix. */
export function shortenName(name: string, letters: number): string {
  if (name.length <= letters) return name;
  const suffix = Math.max(0, Math.min(SUFFIX, letters - 1));
  return `${name.slice(0, Math.max(0, letters - 1 - suffix))}…${name.slice(name.length - suffix)}`;
}

/** A name that CSS shortens in the same way, if its parent is too narrow. */
export function Name({
  name,
  className,
  ...rest
}: ComponentProps<"span"> & { readonly name: string }): ReactNode {
  return (
    <span className={clsx("picture-name", className)} {...rest}>
      {name.length > SUFFIX + 2 ? (
        <>
          <span>{name.slice(0, -SUFFIX)}</span>
          {name.slice(-SUFFIX)}
        </>
      ) : (
        name
      )}
    </span>
  );
}
