/** The teacher's dialog for setting lessons and labs as homework, and for reading the results. */
import { useEffect, useState, type ReactNode } from "react";
import { learningMessages } from "../../../i18n/learning";
import { ModalDialog } from "../../core/components/dialog";
import { Tab, TabList, TabPanel, Tabs } from "../../core/components/tabs";
import { closeLayer } from "../../core/navigation/navigation";
import type { LayerOf } from "../../core/navigation/layers";
import { AssignForm, type AssignProps } from "./assign-form";
import { addFiles, showTab, useHomework, type HomeworkTab } from "./homework-store";
import { ResultsView } from "./results-view";
import { problemText } from "./tables";

const PANEL = "flex min-h-0 flex-1 flex-col gap-3 overflow-auto pt-3 *:flex-none empty:hidden";

type Props = LayerOf<"homework"> & AssignProps & { readonly aboveResults: ReactNode };

export function HomeworkDialog({ files, aboveResults, playing, saveFile }: Props): ReactNode {
  const words = learningMessages().homework;
  const [firstTab] = useState<HomeworkTab>(files ? "results" : "assign");
  const tab = useHomework((state) => state.tab) ?? firstTab;
  const labProblem = useHomework((state) => state.labProblem);
  useEffect(() => {
    if (files) void addFiles(files);
  }, [files]);
  return (
    <ModalDialog
      title={words.title}
      onClose={() => closeLayer("homework")}
      className="top-[4%] flex h-[92%] max-h-[960px] w-[1040px] flex-col p-6 phone:p-4"
      data-homework
    >
      <Tabs value={tab} onValueChange={showTab} className="flex min-h-0 flex-1 flex-col">
        <TabList aria-label={words.title} className="flex-none">
          <Tab value="assign">{words.assign}</Tab>
          <Tab value="results">{words.results}</Tab>
        </TabList>
        {labProblem && (
          <p role="alert" className="mt-3 rounded-md border border-bad px-3 py-2 wrap-anywhere">
            <b className="font-medium">{labProblem.path}:</b> {problemText(labProblem)}
          </p>
        )}
        <TabPanel value="assign" className={PANEL}>
          <AssignForm playing={playing} saveFile={saveFile} />
        </TabPanel>
        <TabPanel value="results" className={PANEL}>
          {aboveResults}
          <ResultsView />
        </TabPanel>
      </Tabs>
    </ModalDialog>
  );
}
