import { controllerEditor as english, type EditorMessages } from "./en/controller-editor";
import { activeTranslations } from "./text";

export const editorMessages = (): EditorMessages => activeTranslations?.controllerEditor ?? english;
