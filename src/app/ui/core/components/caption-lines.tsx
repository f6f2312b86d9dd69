import type { ComponentProps, ReactNode } from "react";
import type { CaptionText } from "../../../i18n/captions";
import { styleVars } from "./style-vars";

interface Props extends CaptionText {
  /** Renders the text around the subject. */
  readonly format?: (words: string) => ReactNode;
}

/** A caption's first line. A style sheet may set its full size, and shrink the span by `--letters`. */
export const Message = ({
  letters,
  children,
  ...rest
}: ComponentProps<"p"> & { readonly letters: number }): ReactNode => (
  <p className="message" style={styleVars({ "--letters": letters })} {...rest}>
    <span>{children}</span>
  </p>
);

/** The two lines of a station's, hop's or row's caption. */
export function CaptionLines({ subject, sentence, more, format = String }: Props): ReactNode {
  const [before = "", ...after] = subject === "" ? [sentence] : sentence.split(subject);
  return (
    <>
      <Message letters={sentence.length}>
        {format(before)}
        {after.length > 0 && <em>{subject}</em>}
        {format(after.join(subject))}
      </Message>
      <p className="more" style={styleVars({ "--letters": more.length })}>
        {format(more)}
      </p>
    </>
  );
}
