export const exporting = {
  savePicture: "Save as an image",
  copyPicture: "Copy as an image",
  saveMermaid: "Save as Mermaid text",
  copyMermaid: "Copy as Mermaid text",
  copied: "Copied.",
  handout: "Save as a handout",
  actFirst: "needs an action",
  noStory: "Nothing has happened since the last action. Let time run first.",
  progress: (done: number, all: number) => `Handout: image ${done} of ${all}`,
  interrupted: "The export was interrupted by an action on the stage.",
  withLink: "Include the link in the handout?",
  leftOut: (count: number) => `Steps omitted before the last one: ${count}.`,
  simulated: "Simulated with Kubarium. Times are relative to the action.",
  noLink: "There is no link to this run. “Save and share” saves it as a file.",
  open: "Open this run",
  saved: "The handout is saved. Open the file to print it.",
};

export type ExportMessages = typeof exporting;
