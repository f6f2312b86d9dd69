/** Connects the homework dialog to the saving of files, and to the open lesson. */
import type { ReactNode } from "react";
import type { LayerOf } from "../../core/navigation/layers";
import { downloadOneFile } from "../../core/persistence/one-file";
import { usePlayer } from "../../learn/lessons/player-state";
import { HomeworkDialog } from "../../teach/homework/homework-dialog";
import { removeFiles, useHomework } from "../../teach/homework/homework-store";
import { ContinueOffer } from "../../learn/homework/continue/continue-offer";
import { OwnResultDialog } from "./own-result";

/** Ends the test of a student's own file. A teacher's other files stay. */
function removeOnlyFile(): void {
  if (useHomework.getState().files.length === 1) removeFiles();
}

function SingleResult(): ReactNode {
  const result = useHomework(({ single }) => single?.content);
  if (!result || "key" in result) return null;
  return <ContinueOffer key={result.saved + result.name} result={result} onLeave={removeOnlyFile} />;
}

export function Homework(layer: LayerOf<"homework">): ReactNode {
  const playing = usePlayer((state) => state.playing);
  if (layer.own) return <OwnResultDialog {...layer.own} />;
  return (
    <HomeworkDialog aboveResults={<SingleResult />} {...layer} playing={playing} saveFile={downloadOneFile} />
  );
}
