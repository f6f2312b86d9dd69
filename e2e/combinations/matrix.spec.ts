/** Every action in every state. Afterwards, the state's own way forward must still work. */
// Covers: app/ui/learn/search, app/ui/pages/student-page, app/ui/panels/terminal, app/ui/teach/deck
import { expect } from "@playwright/test";
import { soakUnless } from "../fixtures/soak";
import { ACTIONS, type Action, type ActionName } from "./actions";
import { watchForFaults } from "./controls";
import { STATES, type State, type StateName } from "./states";
import { test } from "./visit";

// The keys of both tables are their names.
const STATE_NAMES = Object.keys(STATES) as StateName[];
const ACTION_NAMES = Object.keys(ACTIONS) as ActionName[];

type Reasons = Partial<Record<StateName, Partial<Record<ActionName, string>>>>;

const IN_FIGURES: ReadonlySet<ActionName> = new Set([
  "scale",
  "power a worker off and on",
  "stop the scheduler, then scale at once",
]);

const IN_INCIDENTS: ReadonlySet<ActionName> = new Set([
  "type two commands",
  "interrupt kubectl get -w",
  "kubectl edit",
  "read an object's YAML",
  "switch the view",
  "switch the language",
  "read with real kubectl",
]);

const allBut = (applicable: ReadonlySet<ActionName>, reason: string): Reasons[StateName] & object =>
  Object.fromEntries(ACTION_NAMES.filter((name) => !applicable.has(name)).map((name) => [name, reason]));

const NOT_APPLICABLE: Reasons = {
  "in a figure": allBut(IN_FIGURES, "A figure has only its author's buttons."),
  "in an incident": allBut(
    IN_INCIDENTS,
    "Only the terminal changes an incident's cluster, and nothing names its cause.",
  ),
  "in a debrief": { "apply an edit in Files": "Files would take the debrief's place." },
  "in a lab": { "apply an edit in Files": "The action begins by opening Files." },
  "in a watched failure": { "apply an edit in Files": "Apply leaves the run." },
  "presenting with Files": { "apply an edit in Files": "The action begins by opening Files." },
  "a student after Try it yourself": {
    "keep and present": "Decks belong to the teacher's page.",
    "read with real kubectl": "Real clients connect to the teacher's cluster.",
  },
};

/** The cells of `.ci/run`: each state and each action at least once, and each kind of cell that has ever failed. */
const SAMPLE: Record<StateName, readonly ActionName[]> = {
  running: ["scale"],
  paused: ["export"],
  "during a story": ["switch the view"],
  "at an earlier time": ["type two commands"],
  "after Undo": ["interrupt kubectl get -w"],
  "on a second branch": ["apply a form"],
  "in Follow it": ["ask Why"],
  "in a request's tour": ["switch the language"],
  "inside a component": ["scale"],
  "in a lesson's step": ["keep and present"],
  "in a lab": ["type two commands", "switch the view"],
  "in a watched failure": ["keep and present"],
  "in an incident": ["switch the language"],
  "in a debrief": ["scale", "export"],
  "presenting with Files": ["scale"],
  "in projector mode": ["send a request"],
  "on a slide's first step": ["kubectl edit", "read with real kubectl"],
  "on a slide's middle step": ["read an object's YAML", "apply an edit in Files"],
  "on a slide's last step": ["Undo", "keep and present"],
  "a student after Try it yourself": ["scale"],
  "after a reload": ["drop a manifest"],
  "in a figure": ["stop the scheduler, then scale at once"],
  "a translated page": ["power a worker off and on"],
  "a tab that was frozen and offline": ["type two commands"],
};

test("the sample has each action", () => {
  expect(new Set(Object.values(SAMPLE).flat())).toEqual(new Set(ACTION_NAMES));
});

for (const stateName of STATE_NAMES)
  for (const actionName of ACTION_NAMES.filter((name) => !NOT_APPLICABLE[stateName]?.[name]))
    test(
      `${stateName}: ${actionName}`,
      soakUnless(SAMPLE[stateName].includes(actionName)),
      async ({ visit }) => {
        const [state, action]: [State, Action] = [STATES[stateName], ACTIONS[actionName]];
        const visited = await visit({ ...state, ...action });
        const { page, kubeconfig } = visited;
        const faults = watchForFaults(page);
        await test.step("enter", () => state.enter(visited));
        await test.step("act", () => action.perform(page, kubeconfig));
        await test.step("go on", () => state.goOn(page));
        expect(await faults()).toEqual([]);
      },
    );

test("a figure offers no control that does not apply", async ({ visit }) => {
  const visited = await visit({});
  await STATES["in a figure"].enter(visited);
  await expect(visited.page.locator("[data-dock], [data-menu], [data-control]")).toHaveCount(0);
});

test("a student is offered no control that does not apply", async ({ visit }) => {
  const visited = await visit({ needsOwnTab: true });
  const { page } = visited;
  await STATES["a student after Try it yourself"].enter(visited);
  await page.keyboard.press("Control+k");
  await expect(page.getByRole("option").first()).toBeVisible();
  await expect(page.getByRole("option", { name: /^Keep |the deck|^Connect /, disabled: false })).toHaveCount(
    0,
  );
});
