/** Estimates the width of text, and shortens names. Widths are in em. */
import { clsx } from "clsx";
import type { ComponentProps, ReactNode } from "react";

/** A character of the monospace font, with the letter spacing of a name. */
export const MONO_WIDTH = 0.572;
/** Averages for the proportional font. */
const WIDTHS = { letter: 0.545, capital: 0.68, digit: 0.62, space: 0.27 };

const kindOf = (character: string): keyof typeof WIDTHS =>
  character === " "
    ? "space"
    : /\d/.test(character)
      ? "digit"
      : /[A-Z]/.test(character)
        ? "capital"
        : "letter";

export const widthOf = (text: string): number =>
  text.split("").reduce((sum, character) => sum + WIDTHS[kindOf(character)], 0);

/** The first wording that fits, or else the last. */
export const fitting = (wordings: readonly string[], width: number): string =>
  wordings.find((wording) => widthOf(wording) <= width) ?? wordings.at(-1) ?? "";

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
