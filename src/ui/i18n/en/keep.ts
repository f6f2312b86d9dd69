/** What can be kept and sent, and situations to begin with, in English. */
import { plural } from "./plural";

export const keep = {
  title: "Keep and share",
  nameOf: (name: string) => `Name of the session ${name}`,
  unnamed: "no name yet",
  link: "A link to this moment",
  sendFile: "Send others the file.",
  onlyHere: "It opens on this computer only.",
  copy: "Copy",
  copied: "Copied",
  tooLong: "This session is too long for a link. Send the file.",
  nothingYet: "There is nothing to save yet. Do something in the cluster first.",
  inside: {
    both: "Secrets and files are inside: everybody who gets it can read them.",
    secrets: "Secrets are inside: everybody who gets it can read them.",
    files: "Files that you wrote are inside: everybody who gets it can read them.",
  },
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
  stay: "Stay with the cluster that was there",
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

export const situations = {
  title: "What goes wrong?",
  worker: { label: "A worker dies", about: "Who notices, and who replaces its pods?" },
  leader: { label: "The leader dies", about: "The others must agree on a new one." },
  quorum: { label: "Two of three masters die", about: "What still works, and what does not?" },
  image: { label: "An image that does not exist", about: "The update stops half way. Do users notice?" },
  crash: { label: "A version that crashes", about: "It starts, ends, and starts again." },
  selector: { label: "A Service that finds nobody", about: "All pods are ready, but users get errors." },
  room: { label: "Pods that fit nowhere", about: "They ask for more than any node has." },
};

export const compare = {
  title: "What differs at this moment",
  same: "Both are the same at this moment.",
  ended: (time: string) => `goes no further than ${time}`,
  take: "Go on with this",
  close: "Back to one stage",
  writes: "writes",
  nodes: "nodes ready",
  etcd: "leads etcd",
  scheduler: "leads the scheduler",
  controllers: "leads the controllers",
  users: "requests answered",
  nobody: "nobody",
  none: "none",
  term: (host: string, term: number) => `${host}, term ${term}`,
  copies: (believed: number, really: number, want: number) =>
    believed === really
      ? `${believed} of ${want} ready`
      : `believed ${believed} · really ${really} of ${want}`,
};
