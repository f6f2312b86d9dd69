/** The panel that explains the stage's symbols. */
import { useEffect, useRef } from "react";
import type { ReactNode } from "react";
import { CloseButton } from "../../core/components/button";
import { legend as english } from "../../../i18n/en/legend";
import { activeTranslations } from "../../../i18n/text";
import { closeLayer } from "../../core/navigation/navigation";
import { sideScale, useWindowSize } from "../../core/hooks/use-media";
import { useUi } from "../../core/settings/ui-store";
import { legendGroups } from "./legend-entries";

export function Legend(): ReactNode {
  const box = useRef<HTMLElement>(null);
  const words = activeTranslations?.legend ?? english;
  const [width = 0] = useWindowSize();
  const zoom = useUi(({ present }) => (present ? sideScale(width) : 1));
  useEffect(() => {
    box.current?.focus();
  }, []);
  return (
    <section
      ref={box}
      className="overflow-auto border-line p-4 not-last:border-b text-sm"
      data-legend
      style={{ zoom }}
      aria-labelledby="legend-title"
      tabIndex={-1}
    >
      <div className="mb-2 flex items-center justify-between">
        <h2 id="legend-title" className="text-sm font-semibold">
          {words.title}
        </h2>
        <CloseButton small label={words.close} onClick={() => closeLayer("legend")} />
      </div>
      {legendGroups(words).map(({ title, entries }) => (
        <div key={title}>
          <h3 className="mb-1.5 mt-3 font-semibold">{title}</h3>
          <ul className="grid gap-1.5" aria-label={title}>
            {entries.map(([means, sign]) => (
              <li key={means} className="flex items-center gap-2">
                <span className="flex w-18 flex-none justify-center">{sign}</span>
                {means}
              </li>
            ))}
          </ul>
        </div>
      ))}
    </section>
  );
}
