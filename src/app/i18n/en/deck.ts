/** Texts of the deck, and the titles and speaker notes of its example. */
import { moment } from "../moment-text";

const exampleMoments = {
  cluster: moment(
    "A cluster consists of a control plane and worker nodes",
    "The three masters run the control plane: API server, etcd, scheduler and controller manager.",
    "The workers run the application's pods, each worker with a kubelet, a container runtime and kube-proxy.",
    "\n\nAsk: which of these machines does a user's request need? The last moment has the answer.",
  ),
  objects: moment(
    "You declare the desired state as objects",
    "The Deployment web owns a ReplicaSet, which owns three pods. The Service finds these pods by their labels.",
    "All of these objects are records that the API server stores in etcd.",
    "\n\nTry: select the Deployment, and show its spec and status in the inspector.",
  ),
  loops: moment(
    "Controllers make the actual state match the desired state",
    "Each controller repeats one loop: observe, compare, act. Three pods are desired and three exist, so all are idle.",
    "\n\nTry: add a replica, and watch the loops act one after another. Reset returns to this moment.",
  ),
  scale: moment(
    "From a changed number to a running pod",
    "We scaled web from 3 to 4 replicas. Each click shows the next component that takes part.",
    "The API server stores the change, the controllers create a pod, the scheduler assigns it to a node,",
    "and that node's kubelet starts its container.\n\nAsk before each click: which component acts next?",
  ),
  watch: moment(
    "Components coordinate through the API server",
    "This is the same change as a sequence diagram. Each click shows one row.",
    "The controllers, the scheduler and the kubelet never call each other: each one watches the API server,",
    "and writes its result back. Only the API server talks to etcd.",
  ),
  scheduler: moment(
    "The scheduler chooses a node for each new pod",
    "The scheduler filters out the nodes on which the pod cannot run, scores the others,",
    "and binds the pod to the best.",
    "It starts nothing itself: a binding only sets the pod's nodeName.\n\nAsk: why were the masters filtered out?",
  ),
  request: moment(
    "A Service routes each request to a ready pod",
    "Each click shows one hop of a user's request. The load balancer picks a node, and that node's rules pick a pod.",
    "kube-proxy wrote these rules, but the request passes neither kube-proxy nor the control plane.",
  ),
  failure: moment(
    "A node fails, and the control plane notices",
    "worker-2 lost power 70 seconds ago. Its kubelet stopped renewing its Lease, so the node was marked as not ready,",
    "and its pods were removed from the Service's endpoints.",
    "\n\nAsk: why have they not been replaced yet? The node might only be cut off, so",
    "pods tolerate this for 5 minutes.",
  ),
  recovery: moment(
    "Five minutes later, the pods are replaced",
    "The toleration has expired, and the pods of worker-2 were evicted. The ReplicaSet",
    "created new ones on other nodes.",
    "Pods never move. The old ones stay Terminating, because their kubelet cannot confirm that they have stopped.",
    "\n\nTry: power on worker-2. Do the pods return to it?",
  ),
  quorum: moment(
    "Without the control plane, running pods keep serving",
    "Two of three masters are off, so etcd has lost its quorum and nothing can be changed. Users are still served,",
    "because the pods and the nodes' rules do not depend on the control plane.",
    "\n\nTry: scale web, which fails. Then power on one master and try again.",
  ),
};

export type ExampleMomentName = keyof typeof exampleMoments;

export const deck = {
  title: "Deck",
  own: "Your deck",
  edit: "Edit the deck",
  present: "Present the deck",
  close: "Close the deck panel",
  empty:
    "A deck is a sequence of moments that you present with a clicker. Set up a situation and a view, " +
    "then choose “Keep this moment”.",
  kept: (position: number) => `Kept as moment ${position} of your deck`,
  keptHint: "To rename or present it, choose Share → Edit the deck.",
  show: (position: number, title: string) => `Show moment ${position}: ${title}`,
  titleOf: (position: number) => `Title of moment ${position}`,
  notes: "Speaker notes",
  notesHint: "The teacher's console shows these notes.",
  up: "Move up",
  down: "Move down",
  replace: "Replace with the displayed moment",
  delete: "Delete",
  deleted: (title: string) => `Deleted “${title}”`,
  replaced: (title: string) => `Replaced “${title}”`,
  undo: "Undo",
  export: "Export…",
  download: "Download deck file",
  tooLarge: "The deck file is too large to open again",
  tooLargeHint: (max: number) =>
    `Kubarium opens files of up to ${max} MiB. Each moment contains its whole session, so delete some moments.`,
  opening: "Opening the moment",
  open: "Open a file…",
  add: "Copy to your deck",
  backToOwn: "Show your deck",
  fromScript: "Opened deck",
  beforeSharing: "Check this deck before you share it.",
  position: (position: number, count: number) => `${position} of ${count}`,
  upNext: (title: string) => `Next: ${title}`,
  previous: "Previous moment",
  next: "Next moment",
  slide: {
    previous: "Previous step",
    next: "Next step",
    caption: "Caption",
    later: (span: string) => `${span} later`,
    served: "Users are served",
    right: "Correct answer:",
    votes: (count: number): string => (count === 1 ? "1 vote" : `${count} votes`),
  },
  reset: "Reset",
  resetHint: "Return to this moment as it was kept",
  leave: "Exit",
  leaveHint: "Exit the deck, and return to your session",
  end: "This is the last moment of the deck",
  notShown: (title: string) => `Could not show “${title}”`,
  differs: (title: string) => `“${title}” now looks different`,
  differsHint: "Another version of Kubarium kept this moment. Here, its pods have other nodes or states.",
  notStored: "The deck could not be saved in this browser",
  notStoredHint: "Your latest changes exist only in this tab. Download the deck to keep them.",
  preparing: "Simulating the example…",
  errors: {
    storageFull: "Its storage is full.",
    damaged: "This deck file is incomplete or damaged. Download or copy it again.",
    foreign: "This file is not a Kubarium deck.",
    newer: (found: number, known: number) =>
      `This deck uses format ${found}, but this Kubarium reads format ${known}. Try a newer version.`,
    tooMany: (max: number) => `A deck can have at most ${max} moments.`,
    badMoment: (position: number, field: string) =>
      `The field “${field}” of moment ${position} is missing, too long or invalid.`,
    noSuchMoment: (index: string, count: number) =>
      `There is no moment with index ${index}. The first index is 0, and the deck's length is ${count}.`,
  },
  example: {
    title: "Kubernetes architecture in ten moments",
    hint: "An example deck to present, with speaker notes",
    moments: exampleMoments,
  },
};

export type DeckMessages = typeof deck;
