/** English messages for the lesson player, loaded with it. */
import type { Problems } from "../../lessons/format/problem";
import { plural } from "./plural";
import { recap } from "./recap";

type ProblemMessages = { readonly [K in keyof Problems]: (values: Problems[K]) => string };

/** Suggests the closest name, or lists the valid ones. */
const suggestion = (near: string, known = ""): string =>
  near === "" ? known && `there are ${known}` : `did you mean "${near}"?`;

/** What there is, and what there should be. */
interface Instead {
  readonly is: string;
  readonly wanted: string;
}

export const lessons = {
  title: "Lessons",
  intro: "Each takes a few minutes. You guess first, then do it yourself, and see why.",
  courses: "Course",
  search: "Search lessons",
  noMatch: "No lesson in this list has these words.",
  alsoAbove: (numbers: string) => `Also in this course, listed above: ${numbers}`,
  all: "All lessons",
  learningPath: "Learning path",
  moreCourses: "More courses",
  plan: "Print the plan of this course",
  /** Where a course is called otherwise than in the lessons' files. */
  courseNames: {
"45 minutes": "Kubernetes in 45 minutes", "a day": "Kubernetes in a day", "distributed systems": "Distributed systems", "towards the CKA": "CKA preparation"} as Readonly<Record<string, string>>,
  /** Parts of courses, by their names in the lessons' files, in the order in which they are shown. */
  parts: {
    troubleshooting: "Troubleshooting · 30 % of the exam",
    "architecture and installation": "Architecture and installation · 25 %",
    "services and networking": "Services and networking · 20 %",
    "workloads and scheduling": "Workloads and scheduling · 15 %",
    storage: "Storage · 10 %",
    "pods and containers": "Pods and containers",
    probes: "Probes",
    resources: "Resources",
    "configuration and images": "Configuration and images",
    termination: "Termination",
    services: "Services",
    dns: "DNS",
    "external access": "External access",
    "policies and failures": "Policies and failures",
  } as Readonly<Record<string, string>>,
  minutes: (count: number) => `${count} min`,
  /** Of a course on paper; `time` as 1:05. */
  inAll: (lessons: number, time: string) => `${plural(lessons, "lesson")}, ${time} h`,
  nth: (at: number, all: number) => `${at} of ${all}`,
  inCourse: (course: string, at: number, all: number) => `${course}: ${at} of ${all}`,
  /** Stands at lessons that are there in English alone. */
  untranslated: "in English",
  cures: "Many people think:",
  done: "done",
  close: "Close the lessons",
  back: "All lessons",
  steps: "Steps",
  place: (at: number, all: number, title: string) => `Step ${at} of ${all}${title && `: ${title}`}`,
  preparing: "The cluster is being set up…",
  tryAgainSoon: "Try again in a moment.",
  recap,
  elsewhere: "The cluster on the stage does not belong to this step.",
  toTerminal: "Type it",
  guess: "That is my guess",
  breakIt: "Break it",
  broke: "You broke it:",
  allBroken: "Show all strips",
  right: "You guessed right:",
  wrong: "Your guess:",
  answered: "What happened:",
  checks: "Your goals",
  now: (value: string) => `now ${value}`,
  running: (count: number) => `${count} running`,
  hiddenGoal: (number: number) => `Result ${number} (hidden)`,
  revealGoals: "Reveal the expected results",
  held: (seconds: number, of: number) => `has held for ${seconds} of ${of} s`,
  incident: {
    clock: "Time since the call",
    overWhen: (seconds: number) => `It is over when this holds${seconds > 0 ? ` for ${seconds} s` : ""}`,
    showStage: "Show the stage",
    hideStage: "Hide the stage",
    hint: (at: number, all: number) => `Hint ${at} of ${all}`,
    giveUp: "Give up, and see why",
    tools:
      "Use kubectl, and ssh to reach a machine. Afterwards you see what really happened, and what you did.",
    over: "It is over. This was the cause",
    wrongWays: "What does not help",
    story: "What happened",
    call: "The call comes in.",
    setup: "How this incident was set up",
    action: "On call:",
  },
  met: "reached",
  missing: "not yet",
  lost: "missed",
  lostHint: "You cannot reach this from here any more. Press Z to go back, and try again.",
  stopped: "The clock is stopped.",
  resume: "Let it run",
  askValues: "Guess, then see all values",
  hint: "Hint",
  show: "Show me",
  showing: "Watch…",
  putAside: "The page has done this step from its beginning. What you did is kept as another future.",
  takeUp: "Back to what I did",
  faulty: "The lesson has a mistake: it could not do the following. You can skip this step.",
  vain: (condition: string, minutes: number, now: string) =>
    `wait until ${condition}\n${minutes} minutes passed in vain${now && `: now ${now}`}`,
  nameless: (name: string) => `let ${name} = …\nthere is nothing that could have this name`,
  /** Markdown hints for common learner mistakes. More are in `text.meant`. */
  slips: {
    unplanned: (starts: boolean, component: string, host: string) =>
      `You pressed ${starts ? "Start" : "Stop"} at **${component}**${host && ` on **${host}**`}. ` +
      "That is not part of this step. Press **Again** to take it back.",
    image: ({ is, wanted }: Instead) =>
      `There is no image \`${is}\`. This step needs \`${wanted}\`: press **Again**, and type that.`,
    other: ({ is, wanted }: Instead) =>
      `That was **${is}**. This step is about **${wanted}**: do the same there.`,
    name: ({ is, wanted }: Instead) =>
      `The name is **${is}**. This step needs **${wanted}**: type your line again with that name.`,
  },
  /** Of seconds: a button that lets them pass. */
  letPass: (seconds: number) => {
    const minutes = Math.round(seconds / 60);
    if (seconds < 60) return `Let ${seconds} seconds pass`;
    return minutes === 1 ? "Let a minute pass" : `Let ${minutes} minutes pass`;
  },
  doFirst: "First do the task above.",
  hurries: "Time passes quickly",
  stop: "Stop",
  before: "Back",
  again: "Again",
  skip: "Skip",
  skipLesson: "Next lesson",
  why: "Why",
  next: "Next step",
  nextLesson: "Next lesson",
  finished: "That was the lesson.",
  strange: (name: string, count: number) =>
    `${name} has ${count === 1 ? "a mistake" : `${count} mistakes`}: correct it, and drop the file again`,
  badLink: "This link cannot be opened:",
  brought: (count: number) =>
    count === 1 ? "One finished lesson was added." : `${count} finished lessons were added.`,
  goOn: "Go on",
  atStep: (step: number) => `step ${step}`,
  take: "Continue on another device",
  taken: "The link is copied. Open it on the other device. It adds your progress to what is there.",
  own: "You can write a lesson of your own: a text file that you drop on this page.",
  template: "Download an example",
  author: "For the author",
  dropAgain: "Change the file and drop it here again. The lesson goes on at the same step.",
  copyLink: "Copy a link to this lesson",
  copied: "The link is copied. It carries the whole lesson.",
  tooLong:
    "This lesson is too long for a link. Save it and send the file. Others can drop it on this page to play it.",
  file: "Save as a file",
  nothing: "nothing",
  /** `near`: a name that is like it, or "". */
  absent: (name: string, near: string) => `there is no "${name}" now${near && `; ${suggestion(near)}`}`,
  begins: "checked when you are at this step",
  problem: (line: number) => `line ${line}: `,
  problems: {
    "no-front-matter": ({ said }) =>
      `the file must begin with a line ---, then what the lesson is, then --- again${said && ` (${said})`}`,
    "other-format": ({ format }) => `format ${format} is not known here; this page plays format 1`,
    "missing-field": ({ field }) => `"${field}:" is missing between the lines ---`,
    "wrong-field": ({ field, takes }) => `"${field}" takes ${takes}`,
    "unknown-field": ({ field, near, known }) => `"${field}" is not known; ${suggestion(near, known)}`,
    "unknown-block": ({ block, near, known }) =>
      `a block "${block}" is not known; ${suggestion(near, known)}`,
    "open-block": ({ block }) => `the block "${block}" has no end: put a line \`\`\` after it`,
    "second-block": ({ block }) => `the step has a block "${block}" already; a new step begins with ##`,
    "no-answers": () => "a question needs at least two answers, each as: - [ ] text",
    "right-answers": ({ count }) => `mark exactly one answer with [x]; there are ${count}`,
    "same-answer": ({ text }) => `the answer "${text}" is there twice; change one of them`,
    "no-condition": ({ text }) =>
      `"${text.slice(0, 60)}" needs a condition in code at its end, as \`web.ready is 3\``,
    "wrong-condition": ({ text, at, near }) =>
      `"${text}" cannot be read at "${at}"; ${suggestion(near) || "it should be like: web.ready is 3"}`,
    "unknown-property": ({ text, property, near, known }) =>
      `"${text}": there is no "${property}"; ${suggestion(near, known)}`,
    "wrong-value": ({ text, value, takes }) =>
      `"${text}" can never be so: ${
        {
          number: `write a number instead of "${value}", as 3`,
          "yes or no": `write yes or no instead of "${value}"`,
          text: `write a word instead of "${value}"`,
          "no order": "this is no number; compare it with: is, is not, has",
        }[takes]
      }`,
    "unknown-move": ({ text, near }) =>
      `"${text}" is no move; ${suggestion(near) || "what is typed at the terminal begins with $"}`,
    "wrong-wait": ({ text }) => `"${text}" is no time; write 10 min, or up to 10 min`,
    "incident-shape": () => 'an incident has exactly one step, and a block "check" in it',
    "no-steps": () => "there is no text after the second ---",
    "long-file": ({ length, most }) =>
      `the file has ${length} characters, and a lesson at most ${most}: is it the right file?`,
    "long-text": ({ length, most }) =>
      `this text has ${length} characters, and can have ${most}: make several steps of it`,
  } satisfies ProblemMessages as ProblemMessages,
  yes: "yes",
  no: "no",
};
export type LessonMessages = typeof lessons;
