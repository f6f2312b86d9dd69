/** Lists the templates for a further object. */
import type { EditorView } from "@codemirror/view";
import type { ReactNode, RefObject } from "react";
import { manifestHelpMessages } from "../../../i18n/manifest-help";
import { Button } from "../components/button";
import { listTemplates } from "./help/completion-keys";

export function TemplateButton({ editor }: { readonly editor: RefObject<EditorView | null> }): ReactNode {
  return (
    <Button
      className="absolute right-4 bottom-2 z-raised bg-bg2!"
      translate="yes"
      data-action="add-template"
      onClick={() => editor.current && listTemplates(editor.current)}
    >
      {manifestHelpMessages().addTemplate}
    </Button>
  );
}
