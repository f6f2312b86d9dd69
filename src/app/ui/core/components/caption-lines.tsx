import type { ReactNode } from "react";
import type { CaptionText } from "../../../i18n/captions";
import { styleVars } from "./style-vars";

/** The two lines of a station's, hop's or row's caption. `--letters` lets a style sheet fit them. */
export function CaptionLines({ subject, sentence, more }: CaptionText): ReactNode {
  const [before, ...after] = subject === "" ? [sentence] : sentence.split(subject);
  return (
    <>
      <p className="message" style={styleVars({ "--letters": sentence.length })}>
        {before}
        {after.length > 0 && <em>{subject}</em>}
        {after.join(subject)}
      </p>
      <p className="more" style={styleVars({ "--letters": more.length })}>
        {more}
      </p>
    </>
  );
}
