/** English messages for the checklist of a cluster that starts empty. */
import type { Goal } from "../../../scene/model/checklist";

const goals: Readonly<Record<Goal, string>> = {
  leader: "etcd has a leader",
  api: "An API server is ready",
  pods: "web has pods",
  node: "A worker is Ready",
  scheduled: "A pod has a node",
  container: "Its container runs",
  rules: "The Service reaches a pod",
  users: "Users reach the app",
};

export const checklist = {
  title: "Build a cluster",
  intro: "Start the components in any order.",
  allStarted: "All components are started.",
  complete: "It works. Now stop a component: which checks still pass?",
  goals,
  met: "done",
  open: "not yet",
  progress: (met: number, all: number) => `${met} of ${all}`,
  startRest: "Start the rest",
  pause: "Pause building",
  clear: "Clear",
  clearHint: "Go back to the empty machines",
  next: (component: string, host: string) => `Next: ${component}${host && ` on ${host}`}`,
  waiting: (component: string, reason: string) => `Cannot start ${component} yet: ${reason}`,
};

export type ChecklistMessages = typeof checklist;
