/** Opens a machine's file in the editor, with the command that a user would type. */
import { baseName } from "../../../../shared/text/path";
import { shellLine } from "../../../../shared/text/shell-word";
import { text } from "../../../i18n/text";
import { setDock } from "../navigation/navigation";
import { returnToPresent } from "../playback/time-navigation";
import { enterLines } from "../session/typing";

export const editFileLabel = (path: string): string => text.editor.open(baseName(path));

export function editMachineFile(host: string, file: Readonly<{ path: string; line?: number }>): void {
  const command = shellLine(["vi", ...(file.line ? [`+${file.line}`] : []), file.path]);
  returnToPresent();
  setDock("kubectl");
  enterLines([shellLine(["ssh", "-t", host, command])]);
}
