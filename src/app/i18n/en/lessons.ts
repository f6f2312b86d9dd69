/** English messages for the lesson player, loaded with it. */
import { plural } from "./plural";
import { suggestion } from "./format-problems";
import { recap } from "./recap";

/** The actual and the expected value. */
interface Instead {
  readonly is: string;
  readonly wanted: string;
}

export const lessons = {
  title: "Lessons",
  intro: "Each lesson takes a few minutes: predict the result, try it, and read the explanation.",
  filter: "Filter",
  evidence: {
    excerpt: "(excerpt)",
    notFound: "does not exist",
    notSet: (fields: string) => `not set: ${fields}`,
    noOutput: "(no output)",
    outlined: (targets: string) => `Outlined on the page: ${targets}`,
    onMachine: (component: string, machine: string) => `${component} on ${machine}`,
    unnamedButton: "the button that the task names",
    targets: {
      masters: () => "the masters",
      workers: () => "the workers",
      users: () => "the users",
      terminal: () => "the terminal",
      machine: (name: string) => name,
      pod: (name: string) => `the pod ${name}`,
      pods: (name: string) => `the pods of ${name}`,
      service: (name: string) => `the Service ${name}`,
      workload: (name: string) => `the workload ${name}`,
      claim: (name: string) => `the claim ${name}`,
      disk: (name: string) => `the disk ${name}`,
      configmap: (name: string) => `the ConfigMap ${name}`,
      secret: (name: string) => `the Secret ${name}`,
      revision: (number: string) => `revision ${number}`,
      setting: (name: string) => `the setting ${name}`,
      row: (name: string) => `the row ${name}`,
      value: (path: string) => `the value ${path}`,
      "scale-up": (name: string) => `the + button of ${name}`,
      "scale-down": (name: string) => `the − button of ${name}`,
      action: (name: string) => `the button "${name}"`,
    },
  },
  search: "Search lessons, or ask a question",
  noMatch: "No lessons match your search.",
  all: "All lessons",
  topics: "Topics",
  selections: "Selections",
  plan: "Print the course plan",
  /** Display names, where they differ from the names in lesson files and URLs. */
  courseNames: {
    Workloads: "Workloads and storage",
    Failures: "Failures and high availability",
    Administration: "Cluster administration",
    Internals: "Internals and extensions",
    "45 minutes": "Intro in 45 minutes",
    "a day": "Kubernetes in a day",
    "distributed systems": "Distributed systems",
    "towards the CKA": "CKA preparation",
  } as Readonly<Record<string, string>>,
  /** Parts of courses, by their names in the lessons' files, in the order in which they are shown. */
  parts: {
    troubleshooting: "Troubleshooting · 30 % of the exam",
    "architecture and installation": "Architecture and installation · 25 %",
    "services and networking": "Services and networking · 20 %",
    "workloads and scheduling": "Workloads and scheduling · 15 %",
    storage: "Storage · 10 %",
  } as Readonly<Record<string, string>>,
  minutes: (count: number) => `${count} min`,
  /** Totals of a printed course plan. `time` has the form 1:05. */
  inAll: (lessons: number, time: string) => `${plural(lessons, "lesson")}, ${time} h`,
  inCourse: (course: string, at: number, all: number) => `${course} · lesson ${at} of ${all}`,
  /** Marks lessons that have no translation. */
  untranslated: "in English",
  cures: "Common misconception:",
  done: "done",
  close: "Close the lessons",
  back: "All lessons",
  steps: "Steps",
  place: (at: number, all: number, title: string) => `Step ${at} of ${all}${title && `: ${title}`}`,
  preparing: "The cluster is being set up…",
  tryAgainSoon: "Try again in a moment.",
  recap,
  elsewhere: "The current cluster does not match this step.",
  toTerminal: "Type it",
  replacePlaceholder: (name: string) => `${name} is a placeholder. Type its value, then press Enter.`,
  guess: "Submit guess",
  breakIt: "Break it",
  allBroken: "Show all scenarios",
  yourGuess: "Your guess",
  yourChoice: "Your choice",
  yourQuestion: "The question",
  findOut: "Find out",
  yourTask: "Your task",
  watch: "Watch what happens…",
  returns: "This question returns at the end of the unit.",
  finish: "Continue",
  marks: { right: "Right guess", wrong: "Wrong guess", correct: "Correct" },
  checks: "Your goals",
  now: (value: string) => `now ${value}`,
  running: (count: number) => `${count} running`,
  held: (seconds: number, of: number) => `has held for ${seconds} of ${of} s`,
  resolvedWhen: (seconds: number) =>
    `Resolved when these goals hold${seconds > 0 ? ` for ${seconds} s` : ""}`,
  met: "reached",
  missing: "not yet",
  lost: "missed",
  stopped: "The simulation is paused.",
  resume: "Resume the clock",
  compareValues: "Guess, then see all values",
  hint: "Hint",
  show: "Show me",
  showing: "Watch…",
  putAside: "This step was replayed from the start. Your attempt is saved as a branch.",
  takeUp: "Back to my attempt",
  faulty: "The lesson has an error: the following action failed. You can skip this step.",
  vain: (condition: string, minutes: number, now: string) =>
    `wait until ${condition}\ntimed out after ${minutes} minutes${now && `: now ${now}`}`,
  nameless: (name: string) => `let ${name} = …\nthe expression has no value`,
  /** Markdown hints for common learner mistakes. More are in `dock.nameHints`. */
  mistakes: {
    unplanned: (starts: boolean, component: string, host: string) =>
      `You pressed ${starts ? "Start" : "Stop"} at **${component}**${host && ` on **${host}**`}. ` +
      "That is not part of this step.",
    image: ({ is, wanted }: Instead) =>
      `There is no image \`${is}\`. This step needs \`${wanted}\`: press **Again**, and use that image.`,
    other: ({ is, wanted }: Instead) => `You chose **${is}**. This step needs **${wanted}**.`,
    podActions: { delete: "Delete", crash: "Crash", hang: "Hang", leak: "Leak memory" },
    action: ({ is, wanted }: Instead) => `That was **${is}**. This step needs **${wanted}**.`,
    direction: (name: string, is: number, wanted: number) =>
      `You scaled **${name}** to ${is}. This step needs ${plural(wanted, "pod")}.`,
    stray: (action: string) => `Your action “${action}” is not part of this step.`,
    recover: (button: string) => `Press **${button}**, and then continue with the task.`,
    lost: (goal: string) =>
      `The goal “${goal}” was missed, and can no longer be reached. Press **Again** to restart the step.`,
    overdue: (goal: string) =>
      `The goal “${goal}” is still open after the expected time. ` +
      "Finish the task. If you already have, press **Again** to restart the step.",
    failed: "The command failed. Read the error in the terminal, correct the command, and run it again.",
    name: ({ is, wanted }: Instead) =>
      `The name is **${is}**. This step needs **${wanted}**: repeat the command with that name.`,
  },
  /** Label of the fast-forward button. */
  letPass: (seconds: number) => {
    const minutes = Math.round(seconds / 60);
    if (seconds < 60) return `Let ${seconds} seconds pass`;
    return minutes === 1 ? "Let a minute pass" : `Let ${minutes} minutes pass`;
  },
  doFirst: "Complete the task above first.",
  hurries: "Fast-forwarding",
  stop: "Stop",
  before: "Back",
  undo: "Undo",
  again: "Again",
  skip: "Skip",
  why: "Why",
  followUp: {
    title: "Think further",
    reveal: "Show the answer",
    hide: "Hide the answer",
    inNotes: "Then ask:",
  },
  next: "Next step",
  nextLesson: "Next lesson",
  solved: "Step solved.",
  finished: "Lesson complete.",
  strange: (name: string, count: number) =>
    `${name} has ${count === 1 ? "an error" : `${count} errors`}: correct the file, and drop it again`,
  badLink: "This link cannot be opened:",
  brought: (count: number) =>
    count === 1 ? "One finished lesson was added." : `${count} finished lessons were added.`,
  atStep: (step: number) => `step ${step}`,
  take: "Continue on another device",
  taken: "Link copied. Open it on the other device to merge your progress.",
  clipboardDenied: "The browser denied access to the clipboard. Copy this link:",
  own: "To write your own lesson, create a Markdown file and drop it on this page.",
  template: "Download an example",
  author: "For the author",
  hasErrors: (count: number) => `This lesson has ${count === 1 ? "an error" : `${count} errors`}`,
  neverMet: "A condition with an error is never met. Tell the lesson's author.",
  commandFailed: (error: string) => `The check's command failed${error && `: ${error}`}`,
  noOutput: "The value is missing: the check's command printed nothing.",
  dropAgain: "Edit the file and drop it here again. The lesson resumes at the same step.",
  takeNeedsHost:
    "A link needs a hosted copy. To move homework, press “Save my result”, and drop that file on the other device.",
  needsHost:
    "A link needs a hosted copy. Enter its address, or save a file under Teach → Set or check homework.",
  copyLink: "Copy a link to this lesson",
  copied: "Link copied. It contains the whole lesson.",
  tooLong:
    "This lesson is too long for a link. Save it and send the file. Others can drop it on this page to play it.",
  file: "Save as a file",
  nothing: "nothing",
  /** `near` is a similar name, or "". */
  absent: (name: string, near: string) => `"${name}" does not exist now${near && `; ${suggestion(near)}`}`,
  begins: "evaluated when you reach this step",
  problem: (line: number) => `line ${line}: `,
  yes: "yes",
  no: "no",
};
export type LessonMessages = typeof lessons;
