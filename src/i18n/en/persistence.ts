/** English messages for saving, opening and sharing sessions. */
import { plural } from "./plural";

export const persistence = {
  nameOf: (name: string) => `Name of the session ${name}`,
  unnamed: "no name yet",
  link: "A link to this moment",
  copy: "Copy",
  copied: "Copied",
  tooLong: "This session is too long for a link. Send the file.",
  inside: {
    twin: "This is a twin of a real cluster. Its names, addresses and settings are inside, and may hold a secret.",
    passwords: "All that was typed is inside, passwords too.",
    secrets: "Secrets are inside.",
    files: "Files that you wrote are inside.",
  },
  readable: "Everybody who gets the link or the file can read them.",
  toClass: "A password was typed in this session. Every device of your class will get it. Open it anyway?",
  codeConsent: {
    title: "Run this controller's code?",
    text:
      "It may come from a link, a file, or a session that did not end well. It cannot reach the network or your " +
      "data, but it can make the simulation hang. If you agree, all other code in this session runs too.",
    cancel: "Stay paused",
    confirm: "Run the code",
    versions: (count: number) => `This session runs ${count} versions of the code.`,
    version: (number: number, isNewest: boolean) => `Version ${number}${isNewest ? " (newest)" : ""}`,
  },
  sandboxFailed: {
    title: "The controller cannot start",
    text: "The part that runs JavaScript could not be loaded, so the cluster is paused. Check your connection.",
    cancel: "Stay paused",
    confirm: "Try again",
  },
  beforeController: "Stop it and go back to before the controller's newest code",
  notToClass: "The password did not go to the class.",
  file: "Save as a file",
  picture: "Picture",
  transcript: "Story as text",
  sessions: "Kept in this browser",
  none: "Nothing is saved yet.",
  here: "this one",
  open: "Open",
  delete: "Delete",
  deleteOf: (name: string) => `Delete the session ${name}`,
  openFile: "Open files…",
  openFolder: "Open a folder…",
  drop: "Or drop files on the page: saved sessions, manifests, the folder of a course, or any text.",
  line: (actions: number, span: string) => `${plural(actions, "thing")} done · ${span}`,
  last: (deed: string) => `last: ${deed}`,
  offer: "Go on where you were?",
  goOn: "Go on",
  notNow: "Not now",
  gone: "This session is no longer saved.",
  cannot: "This browser cannot save sessions. Save a file before you leave",
  notText: "It is not a text in UTF-8 or UTF-16.",
  tooLarge: (megabytes: number) => `It is larger than ${megabytes} MB.`,
  tooLongForWorkstation: (millions: number) =>
    `A file on the workstation can have at most ${millions} million characters. This one has more.`,
  isPicture: "It is a picture. Kubarium opens saved sessions, manifests and other texts.",
  isArchive: "It is an archive: unpack it, and open the files in it.",
  waits: "The terminal is busy",
  waitsWhy:
    "The files are on the workstation. They are applied when the running command ends (Ctrl+C ends it).",
  folderThere: "The folder is on the workstation",
  notApplied: (folder: string) =>
    `Nothing was applied. This applies all its manifests: kubectl apply -R -f ${folder}`,
  folderWaits: "The folder is unpacked when the running command ends (Ctrl+C ends it).",
  leftOut: (count: number) => `${plural(count, "file")} left out`,
  leftOutWhy: (millions: number) =>
    `The workstation takes texts, the smallest first, up to ${millions} million characters at a time.`,
  notOpened: (name: string) => `${name} was not opened`,
  badLink: "The link was not opened",
  noPicture: "The browser could not draw a picture.",
};

export type PersistenceMessages = typeof persistence;
