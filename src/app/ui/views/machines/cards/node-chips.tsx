/** A worker's custom taints and labels, on one line. Those that do not fit keep their `data-*` hooks. */
import { Ban, Tag } from "lucide-react";
import type { ReactNode } from "react";
import { chipText } from "../../../../i18n/placement";
import { text } from "../../../../i18n/text";
import type { NodeChip } from "../../../../../scene/model/hosts";
import { styleOf, type Rect } from "../../shared/kit/geometry";

/** Estimated widths in pixels, at the font size of the large stage. */
const WIDTH = { letter: 8.4, padding: 30, more: 26 };

/** A key of this length is never truncated. */
const MIN_KEY_LETTERS = 4;

const withoutPrefix = (key: string): string => key.slice(key.indexOf("/") + 1);

/** The number of chips that fit. The first is always shown, truncated if necessary. */
function fittingCount(chips: readonly NodeChip[], width: number): number {
  let free = width;
  const overflow = chips.findIndex(({ key, value, effect = "" }, at) => {
    free -= WIDTH.padding + WIDTH.letter * (withoutPrefix(key).length + 1 + value.length + effect.length);
    return free < (at < chips.length - 1 ? WIDTH.more : 0);
  });
  return overflow < 0 ? chips.length : Math.max(1, overflow);
}

interface NodeChipsProps {
  readonly chips: readonly NodeChip[];
  /** The place on a card of the large stage, or the available width on a phone. */
  readonly area: Rect | number;
  readonly textScale?: number;
}

export function NodeChips({ chips, area, textScale = 1 }: NodeChipsProps): ReactNode {
  const isPlaced = typeof area !== "number";
  const count = fittingCount(chips, (isPlaced ? area.w : area) / textScale);
  const rest = chips.slice(count).map(chipText).join(", ");
  return (
    <div className="node-chips" style={isPlaced ? styleOf(area) : undefined}>
      {chips.map((chip, at) => {
        const { key, value, effect } = chip;
        const Icon = effect ? Ban : Tag;
        const hook = effect ? { "data-taint": key } : { "data-label": key };
        return (
          <span key={`${key}:${effect}`} {...hook} role="img" title={chipText(chip)} hidden={at >= count}>
            <Icon size={13} aria-hidden />
            <span className={withoutPrefix(key).length > MIN_KEY_LETTERS ? "chip-key" : "shrink-0"}>
              {withoutPrefix(key)}
            </span>
            {value && <span className="chip-value">={value}</span>}
            {effect && <span>:{effect}</span>}
          </span>
        );
      })}
      {rest && (
        <b role="img" title={rest}>
          {text.stage.more(chips.length - count)}
        </b>
      )}
    </div>
  );
}
