export const exporting = {
  savePicture: "Save the picture",
  copyPicture: "Copy the picture",
  saveMermaid: "Save as Mermaid text",
  copyMermaid: "Copy as Mermaid text",
  copied: "Copied.",
  handout: "Save the story as a handout",
  actFirst: "do something first",
  noStory: "Nothing has happened since the last action. Let time run first.",
  progress: (done: number, all: number) => `Handout: picture ${done} of ${all}`,
  interrupted: "The stage was used while the pictures were taken.",
  withLink: "Put the link on the handout?",
  leftOut: (count: number) => `Steps left out before the last one: ${count}.`,
  simulated: "Simulated with Kubarium. Times count from the action.",
  noLink: "There is no link to this run. “Keep and share” saves it as a file.",
  open: "Open this run",
  saved: "The handout is saved. Open the file to print it.",
};

export type ExportMessages = typeof exporting;
