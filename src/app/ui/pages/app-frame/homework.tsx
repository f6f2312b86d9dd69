/** Connects the homework dialog to the saving of files, and to the open lesson. */
import type { ReactNode } from "react";
import type { LayerOf } from "../../core/navigation/layers";
import { downloadOneFile } from "../../core/persistence/one-file";
import { usePlayer } from "../../learn/lessons/player-state";
import { HomeworkDialog } from "../../teach/homework/homework-dialog";

export function Homework(layer: LayerOf<"homework">): ReactNode {
  const playing = usePlayer((state) => state.playing);
  return <HomeworkDialog {...layer} playing={playing} saveFile={downloadOneFile} />;
}
