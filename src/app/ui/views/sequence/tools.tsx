/** Toolbar that selects the sequence's root event and level of detail. */
import type { ReactNode } from "react";
import type { SequenceView } from "../../../../scene/sequence/types";
import { DEPTHS } from "../../../../shared/contracts/views";
import { Button } from "../../core/components/button";
import { Choice } from "../../core/components/menu";
import { MenuButton } from "../../core/components/menu-button";
import { sequenceMessages } from "../../../i18n/sequence";
import { updateDiagram, useNavigation } from "../../core/navigation/navigation";
import { rootText } from "./labels";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";

export function Tools({ view }: { readonly view: SequenceView | undefined }): ReactNode {
  const { depth, root } = useNavigation((state) => state.diagram);
  const words = sequenceMessages();
  const options = (view?.roots ?? []).map((one) => ({
    value: String(one.id),
    label: one.deed ? words.youDid(rootText(one)) : rootText(one),
  }));
  return (
    <div className="view-tools seq-tools" {...OMIT_FROM_PICTURES}>
      <div role="group" aria-label={words.depth}>
        {DEPTHS.map((one) => (
          <Button
            key={one}
            data-depth={one}
            aria-pressed={one === depth}
            title={one === "messages" ? words.quiet : undefined}
            onClick={() => updateDiagram({ depth: one, row: null })}
          >
            {words.depths[one]}
          </Button>
        ))}
      </div>
      {view?.root && (
        <MenuButton
          trigger={
            <Button tone="plain" className="seq-root">
              <span>
                {view.root.label.key === "leads"
                  ? words.election(view.root.label.value)
                  : words.since(rootText(view.first ?? view.root))}
              </span>
              <span aria-hidden>▾</span>
            </Button>
          }
        >
          <Choice
            value={String(root ?? "last")}
            options={[{ value: "last", label: words.lastAction }, ...options.reverse()]}
            onChoose={(id) => updateDiagram({ root: id === "last" ? null : Number(id), row: null })}
          />
        </MenuButton>
      )}
    </div>
  );
}
