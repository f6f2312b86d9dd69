/** Messages for errors in a lesson or a deck. */
import type { Problems } from "../../lessons/format/problem";

export type FormatProblemMessages = { readonly [K in keyof Problems]: (values: Problems[K]) => string };

/** Suggests the closest name, or lists the valid ones. */
export const suggestion = (near: string, known = ""): string =>
  near === "" ? known && `valid values: ${known}` : `did you mean "${near}"?`;

export const formatProblems: FormatProblemMessages = {
  "no-front-matter": ({ said: text }) =>
    `the file must begin with YAML front matter between two --- lines${text && ` (${text})`}`,
  "other-format": ({ format }) => `format ${format} is not supported; use format 1`,
  "missing-field": ({ field }) => `"${field}:" is missing from the front matter`,
  "wrong-field": ({ field, takes, near }) =>
    `"${field}" expects ${takes}${near ? `; ${suggestion(near)}` : ""}`,
  "unknown-field": ({ field, near, known }) => `unknown field "${field}"; ${suggestion(near, known)}`,
  "unknown-block": ({ block, near, known }) => `unknown block "${block}"; ${suggestion(near, known)}`,
  "open-block": ({ block }) => `the block "${block}" is not closed: add a line with \`\`\` after it`,
  "indented-fence": ({ block }) =>
    `this line is indented, so it does not close the block "${block}": remove the spaces at its start`,
  "second-block": ({ block }) => `the step already has a "${block}" block; a new step begins with ##`,
  "no-answers": () => "a question needs at least two answers, each as: - [ ] text",
  "cluster-shape": ({ said: text }) => `write the cluster in YAML, with lines such as "masters: 1" (${text})`,
  "follow-up-shape": () => "write the question, then an empty line, then its answer",
  "right-answers": ({ count }) => `mark exactly one answer with [x]; found ${count}`,
  "same-answer": ({ text }) => `the answer "${text}" appears twice; change one of them`,
  "no-condition": ({ text }) =>
    `"${text.slice(0, 60)}" must end with a condition in backticks, such as \`web.ready is 3\``,
  "wrong-condition": ({ text, at, near }) =>
    `cannot parse "${text}" at "${at}"; ${suggestion(near) || "for example: web.ready is 3"}`,
  "unknown-property": ({ text, property, near, known }) =>
    `"${text}": unknown property "${property}"; ${suggestion(near, known)}`,
  "wrong-value": ({ text, value, takes }) =>
    `"${text}" can never be true: ${
      {
        number: `write a number instead of "${value}", such as 3`,
        "yes or no": `write yes or no instead of "${value}"`,
        text: `write a word instead of "${value}"`,
        quantity: `write a quantity such as 100m or 64Mi instead of "${value}"`,
        "no order": "this is not a number; compare it with: is, is not, has",
      }[takes]
    }`,
  "unknown-move": ({ text, near }) =>
    `unknown move "${text}"; ${suggestion(near) || "terminal commands begin with $"}`,
  "unknown-target": ({ text, near, known }) => `unknown target "${text}"; ${suggestion(near, known)}`,
  "unknown-evidence": ({ text, near, known }) => `unknown evidence "${text}"; ${suggestion(near, known)}`,
  "mark-without-command": () => '"mark:" belongs below a "$" command, whose output it highlights',
  "not-read-only": ({ text, known }) => `"${text}" is not a single read-only command; use ${known}`,
  "wrong-wait": ({ text }) => `"${text}" is not a duration; write 10 min, or up to 10 min`,
  "incident-shape": () => 'an incident must have exactly one step, with a "check" block',
  "no-steps": () => "there is no text after the second ---",
  "chart-name": () =>
    '"chart" expects a name of at most 40 lowercase letters, digits and hyphens, such as shop',
  "lab-title": ({ max }) => `the file needs a title of 1 to ${max} characters`,
  "cause-line": ({ text }) =>
    `${text === "" ? "the block names no cause" : `"${text}" is no cause`}; write a line such as ` +
    '"Service/default/web spec.selector", "Service/default/web missing" or "worker-1/kubelet stopped"',
  "no-faults": () => "the catalog has no fault; start one with a line such as: ## Title",
  "fault-id": ({ id }) =>
    id === ""
      ? "the fault has no id; add a line such as: id: target-port"
      : `the id "${id}" is invalid; use at most 40 lowercase letters, digits and hyphens`,
  "fault-id-twice": ({ id }) => `an earlier fault already has the id "${id}"`,
  "missing-block": ({ block }) => `the fault needs a "${block}" block`,
  "belongs-to-fault": ({ block }) => `a "${block}" block belongs to a fault, below its ## heading`,
  "vary-line": ({ most: max }) =>
    `write a new name and its different values, each of 1 to ${max} characters, as in: port: 6378, 6380`,
  "clue-shape": () => "a clue is a command that begins with $, and then one text on each line",
  "belongs-to-application": ({ block }) =>
    `a "${block}" block belongs to an application, such as the shared part`,
  "application-name": ({ name }) =>
    `"${name}" is invalid or taken; name the application with at most 40 lowercase letters, digits and hyphens`,
  "unknown-application": ({ name }) =>
    `no section declares the application "${name}"; give one this line, and no id or level`,
  "change-shape": () =>
    "a change is one sentence that suspects it, then its moves, and then its expectations",
  "chain-link": () =>
    'a link is a list item with a sentence, then a command that begins with $, and then lines "mark: TEXT"',
  "chain-length": ({ least, most: max }) => `a chain has ${least} to ${max} links`,
  "pair-line": () => "join two different faults of one application, as in: quota + target-port port=8088",
  "unknown-fault": ({ id, near }) =>
    `no fault has the id "${id}"${near === "" ? "" : `; did you mean "${near}"?`}`,
  "pair-name": ({ name }) => `both faults bind "${name}" with let; rename it in one of them`,
  "fault-is-last": ({ id }) => `"${id}" has "last: yes", so it must be the second fault of a pair`,
  "only-in-lab": ({ text }) => `"${text}" works only in a lab's test`,
  "no-tasks": () => "the lab has no task; start one with a line such as: ## Title",
  "task-id": ({ id }) =>
    id === ""
      ? "the task has no id; add a line such as: id: deploy"
      : `the id "${id}" is invalid; use at most 40 lowercase letters, digits and hyphens`,
  "task-id-twice": ({ id }) => `an earlier task already has the id "${id}"`,
  "no-test": () => 'the task has no "test" block',
  "no-expectation": () => "the test expects nothing; add a line such as: - It runs `web.ready is 1`",
  "second-apply": () => 'a test can have only one "apply files"',
  "few-workers": ({ least }) => `this test would never run; set the cluster's workers to at least ${least}`,
  "earlier-output": ({ text }) =>
    `"${text}": a command has no "before"; keep its output with "let", and compare with that name`,
  "not-in-test": ({ text, word }) => `"${text}": a test cannot use "${word}"`,
  "timed-wait": ({ word }) => `"wait until" cannot use "${word}"; remove it`,
  "timed-mistake": ({ word }) => `a "mistake" block cannot use "${word}"; remove it`,
  "check-shape": () =>
    'each condition needs a list item of its own; begin this line and the next one with "- "',
  "unknown-placeholder": ({ name, near }) =>
    `{${name}} is not defined here; ${suggestion(near && `{${near}}`) || 'define it above with "let"'}`,
  "open-here-document": ({ word }) =>
    `the here-document does not end; add a line that has only ${word}, without indentation`,
  "long-test": ({ minutes }) =>
    `a test and its setup can state ${minutes} minutes in all; shorten a "wait", "within" or "for"`,
  "block-twice": ({ block }) => `there already is a "${block}" block`,
  "misplaced-block": ({ block, belongsInTask }) =>
    `a "${block}" block belongs ${belongsInTask ? "to a task, below its ## heading" : "before the first task"}`,
  "file-name": ({ block, name }) =>
    `${name === "" ? "the block names no file" : `"${name}" is no valid file name`}; write: ${block} web.yaml`,
  "long-file": ({ length, most: max }) =>
    `the file has ${length} characters, but the limit is ${max}; is it the right file?`,
  "long-text": ({ length, most: max }) =>
    `this text has ${length} characters, but the limit is ${max}; shorten or split it`,
  "no-heading": () => "this belongs to no slide; begin the slide with a line such as: ## Title",
  "repeated-block": ({ block }) => `the slide already has a "${block}" block; a new slide begins with ##`,
  "beside-session": ({ block }) =>
    `a kept slide has its cluster and moves in its "session" block; remove that block or "${block}"`,
  "no-previous": () =>
    'there is no earlier slide whose cluster "previous" can continue; a text slide or a kept slide has none',
  "no-such-slide": ({ title }) =>
    `this slide continues the cluster of "${title}", but no slide above it has that title; ` +
    "restore that slide, correct the title, or write: cluster: previous",
  "broken-previous": ({ title }) =>
    `the slide that this one continues, "${title}", has an error; correct that first`,
  "second-front-matter": () => "these settings have no effect here; move them to the top of the file",
  "long-chain": ({ most: max }) => `at most ${max} slides can share a cluster; give this one its own setup`,
  "unknown-instant": ({ text, near }) =>
    `unknown caption "${text}"; ` +
    (suggestion(near) ||
      "a step begins with start, end, same, when, after or a caption's key, and its words go on the next line"),
  "unknown-option": ({ text, near, known }) =>
    `unknown option "${text}"; ` +
    (suggestion(near) || `the step's words go on the next line, and its options are: ${known}`),
  "misplaced-step": ({ kind }) =>
    kind === "start"
      ? 'only the first step can be "start"; write "same" to stay at an instant'
      : '"captions" stands for all steps after "start"; list each caption\'s key instead',
  "command-in-step": ({ text }) =>
    `"${text}": a step's condition cannot run a command; show the output with an indented line that begins with $`,
  "second-code": () => "a step shows either one command, or YAML",
  "too-many": ({ what, most: max }) =>
    ({
      faults: `a catalog can have at most ${max} faults`,
      variants: `a fault can have at most ${max} combinations of values`,
      values: `an application's vary block can have at most ${max} lines, each with at most ${max} values`,
      changes: `an application can have at most ${max} changes`,
      pairs: `a catalog can have at most ${max} pairs`,
      applications: `a catalog can declare at most ${max} applications`,
      tasks: `a lab can have at most ${max} tasks`,
      slides: `a deck can have at most ${max} slides`,
      steps: `a slide can have at most ${max} steps`,
      answers: `a question can have at most ${max} answers`,
      objects: `a step can show at most ${max} objects`,
      days: `a slide's waits must add up to less than ${max} days`,
    })[what],
};
