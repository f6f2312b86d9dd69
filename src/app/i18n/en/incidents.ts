/** English messages for an incident's panel, its debrief and its verdicts. */
import { incidentCause } from "./incident-cause";
import { incidentDebrief } from "./incident-debrief";
import { plural } from "./plural";

export const incidents = {
  title: "Incidents",
  named: (number: number) => `Incident ${number}`,
  levels: { easy: "easy", medium: "medium", hard: "hard", expert: "expert" },
  topics: {
    containers: "Containers",
    architecture: "Architecture",
    workloads: "Workloads",
    networking: "Networking",
    storage: "Configuration, storage and access",
    security: "Security",
    helm: "Helm",
  },
  close: "Close the incident",
  back: "All incidents",
  preparing: "Setting up the incident…",
  locked: "This incident is open in another tab. Continue there, or close it there, and it opens here.",
  notResumed: "Your earlier commands could not be repeated, so the incident starts again.",
  tooLarge: "Your commands are too large to be stored or checked. Reset the cluster, and repeat the repair.",
  list: {
    intro: "Something is broken, and you have only a symptom and a terminal. Find the cause, and repair it.",
    level: "Level",
    topic: "Topic",
    anyLevel: "any level",
    anyTopic: "any topic",
    levelHints: {
      easy: "kubectl get and one more command, such as describe or logs, show the cause.",
      medium: "You have to compare two objects, or follow the evidence over several commands.",
      hard: "You need a machine's files or a component's logs, or the cause is far from the symptom.",
      expert: "Two things are wrong, and one may hide the other.",
    },
    draw: "New incident",
    noMatch: "This catalog has no fault of this level and topic.",
    number: "Or enter a number",
    open: "Open",
    badNumber: (text: string, max: number) =>
      `“${text}” is not the number of an incident. Use a whole number from 1 to ${max}.`,
    unknownCatalog: "This browser does not have that catalog. Open your teacher's file or link again.",
    lacksFault: (number: number) =>
      `The catalog in this browser lacks the fault with which incident ${number} was assigned. ` +
      "Open your teacher's file or link again.",
    resume: (number: number) => `Continue incident ${number}`,
    solved: "Solved incidents",
    written: "Written incidents",
    writtenHint: "Each has a fixed cause, and they are harder.",
    builtIn: "Built-in incidents",
  },
  toTerminal: "Go to the terminal",
  users: {
    title: "Users",
    ok: "OK",
    summary: (ok: number, all: number) => `${ok} of the last ${plural(all, "request")} succeeded`,
  },
  cause: incidentCause,
  repair: {
    title: "Repair it",
    check: "Check my repair",
    running: "Testing a copy of your cluster…",
    passed: "Your repair has passed.",
    failed: "Not repaired yet.",
    expected: (label: string) => `Expected: ${label}`,
    nameCause: (count: number): string => `Name ${count > 1 ? "each" : "the"} cause to finish.`,
    requirements: "What a repair must keep",
  },
  clock: "Time since the alert",
  idle: "The clock waits for your next command.",
  paused: "The clock is paused.",
  resume: "Resume",
  terminalOnly: "In an incident, only the terminal changes the cluster.",
  unavailable: "Not available during an incident",
  tools: "Investigate with kubectl, and use ssh to reach a machine.",
  hint: (at: number, all: number) => `Hint ${at} of ${all}`,
  showStage: "Show the cluster",
  countsAsHint: "Counts as a hint",
  hideStage: "Hide the cluster",
  giveUp: "Give up",
  showSolution: "Show the solution",
  showDebrief: "Show the debrief",
  written: "Incident",
  confirm: {
    giveUp:
      "This shows the solution. A later repair no longer counts as solved in the course, or as passed in homework.",
    showDebrief: "Your repair counts. The debrief shows the cause, so naming it later no longer counts.",
    showSolution: "This repairs the cluster for you, and shows the cause.",
    again: "The incident starts again, and the commands of this attempt are deleted.",
  },
  debrief: incidentDebrief,
  failures: {
    unlabelled: "The test has failed",
    upgradeFails:
      "The application works now, but the next helm upgrade fails. " +
      "Repair the release itself: a change with kubectl reaches only its objects.",
    upgradeUndoes: (label: string) =>
      "The application works now, but the next helm upgrade undoes the repair. " +
      `Repair the release itself: a change with kubectl reaches only its objects. Expected: ${label}`,
    afterUpgrade: (failure: string) => `After the next helm upgrade: ${failure}`,
    setup: (reason: string) => `The catalog's setup has failed. ${reason}`,
    "too-much-work":
      "The cluster needs more work than a test allows. Stop endless loops, and remove surplus pods.",
    "controller-code": "A pod runs controller code, which a test does not allow.",
    "too-long": (minutes: number) =>
      `The run is longer than ${minutes} minutes. Reset the cluster, and repeat the repair.`,
    "too-large": (commands: number) =>
      `The run has more than ${commands} commands, or very long ones. Reset the cluster, and repeat the repair.`,
    timeout: "The test took too long, and was stopped.",
    damaged: (reason: string) => `The run is damaged: ${reason}`,
    internal: (reason: string) => `The test could not run: ${reason}`,
    forbidden: (command: string) => `The run has a command that a student cannot give: ${command}.`,
    diverged: "The run goes differently in this version of Kubarium, so it cannot be verified.",
  },
};

export type IncidentMessages = typeof incidents;
