/** Notices for the learner: recognized mistakes, failed moves, and work that was moved to another branch. */
import type { ReactNode } from "react";
import type { LearnerMistake } from "../../lessons/judge/slips";
import { attempt } from "../actions/requests";
import { Button } from "../components/button";
import { Markdown } from "../components/markdown";
import { comeIntoView } from "../hooks/into-view";
import { sayMeant } from "../i18n/meant";
import { PATIENCE, SECOND, type Mishap } from "./moves";
import { takeUp } from "./player";
import type { PlayerState } from "./player-state";
import { Told } from "./told";
import { sayValue } from "./value";
import { words } from "./words";

function sayMishap(mishap: Mishap): string {
  switch (mishap.kind) {
    case "failed":
      return `${mishap.move}\n${mishap.said.trim()}`;
    case "vain": {
      const { condition, now } = mishap;
      return words().vain(condition.text, PATIENCE / SECOND / 60, sayValue(now, condition.left));
    }
    case "nameless":
      return words().nameless(mishap.name);
  }
}

function saySlip(slip: Exclude<LearnerMistake, { readonly key: "foreseen" }>): string {
  const { image, other, name } = words().slips;
  switch (slip.key) {
    case "image":
      return image(slip);
    case "other":
      return other(slip);
    case "name":
      return name(slip);
    default:
      return sayMeant(slip);
  }
}

export function Notes({ state }: { readonly state: PlayerState }): ReactNode {
  const { mishaps, aside, phase, slip } = state;
  const { faulty, putAside, takeUp: back } = words();
  return (
    <>
      <div role="status">
        {slip !== null && phase === "work" && (
          <div className="lesson-hint" ref={comeIntoView}>
            {slip.key === "foreseen" ? <Told text={slip.text} /> : <Markdown text={saySlip(slip)} />}
          </div>
        )}
      </div>
      {mishaps.length > 0 && phase !== "why" && (
        <div className="lesson-hint" role="alert">
          <p>{faulty}</p>
          {mishaps.map((mishap, i) => (
            <pre key={i}>{sayMishap(mishap)}</pre>
          ))}
        </div>
      )}
      {aside !== null && (
        <div className="lesson-hint" role="status">
          <p>{putAside}</p>
          <Button onClick={() => attempt(back, takeUp())}>{back}</Button>
        </div>
      )}
    </>
  );
}
