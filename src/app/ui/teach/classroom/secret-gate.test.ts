import { expect, it } from "vitest";
import { COMPACTION_KEYS, LOG_FORMAT, type ClassEntry } from "../../../class/entry";
import { MemoryLog } from "../../../class/memory-log";
import type { Command } from "../../../worker/protocol/protocol";
import { DEFAULT_CONFIG } from "../../core/scene/cluster-store";
import { builtInOpened } from "../../core/session/built-in-content";
import { PASSWORD_MARK } from "../../core/session/password-mark";
import type { Slide } from "../../core/session/slide";
import { SecretGate } from "./secret-gate";

const VALUE = "own-tulip";
const BEGIN: ClassEntry = { t: "begin", format: LOG_FORMAT, engine: "e", config: DEFAULT_CONFIG };
const stand = { time: 0, hash: "", playing: false, speed: 0, beat: null };
const STAND: ClassEntry = { t: "stand", stand };
const shell = (line: string): Extract<Command, { type: "shell" }> => ({
  type: "shell",
  id: "1",
  session: "s",
  line,
  width: 80,
});
const withFile = (name: string, text: string): Command => ({
  ...shell("helm install a shop"),
  folders: [{ id: "f", name: "shop", written: [{ name, text }], removed: [] }],
});
const history = (kept: number, ...commands: readonly Command[]): ClassEntry => ({
  t: "history",
  kept,
  entries: commands.map((command) => ({ at: 0, command })),
});
const typed = (text: string): Command => ({ type: "shell-input", id: "1", input: { kind: "text", text } });
const HARMLESS = shell("kubectl get secrets");
const CREATE = shell(`kubectl create secret generic db --from-literal=a=${VALUE}`);

function classWith(...before: readonly ClassEntry[]) {
  const source = new MemoryLog<ClassEntry>(COMPACTION_KEYS.class);
  for (const entry of before) void source.append(entry);
  const state = { isAllowed: false, isWithheld: false };
  const gate = new SecretGate(
    source,
    () => state.isAllowed,
    (isWithheld) => (state.isWithheld = isWithheld),
  );
  const sent: ClassEntry[] = [];
  gate.log.read(0, (entry) => sent.push(entry));
  const write = async (...entries: readonly ClassEntry[]): Promise<void> => {
    await Promise.all(entries.map((entry) => source.append(entry)));
  };
  return { gate, state, sent, write };
}

it.each<[string, readonly Command[]]>([
  ["a command line", [CREATE]],
  ["a value on its way to a Secret", [shell(`echo -n ${VALUE} > password.txt`)]],
  ["a Helm value", [shell(`helm install a shop --set auth.password=${VALUE}`)]],
  ["a file of Files", [withFile("a.yaml", `kind: Secret\nstringData:\n  a: ${VALUE}\n`)]],
  ["a chart's values", [withFile("values.yaml", `db:\n  password: ${VALUE}\n`)]],
  [
    "a chart's template",
    [withFile("values.yaml", `a: ${VALUE}`), withFile("t.yaml", "kind: Secret\ndata:\n  a: {{ .Values.a }}")],
  ],
  ["an uploaded file", [{ type: "write-file", path: "/root/password.txt", text: VALUE }]],
  [
    "a form",
    [
      {
        type: "http",
        id: "1",
        request: {
          method: "PATCH",
          path: "/api/v1/namespaces/a/secrets/b",
          body: { stringData: { a: VALUE } },
        },
      },
    ],
  ],
  [
    "an editor",
    [{ type: "shell-input", id: "1", input: { kind: "edited", text: `kind: Secret\ndata:\n  a: ${VALUE}` } }],
  ],
  ["a prompt", [shell("docker login"), typed(VALUE)]],
  ["pasted lines", [shell("cat > a.yaml"), ...["kind: Secret", "stringData:", `  a: ${VALUE}`].map(typed)]],
  [
    "a kustomization",
    [withFile("kustomization.yaml", `secretGenerator:\n- name: db\n  literals:\n  - a=${VALUE}\n`)],
  ],
  ["the browser", [shell(`curl -d q=${VALUE} http://shop/ ${PASSWORD_MARK}`)]],
])("withholds a secret value from %s until the teacher agrees", async (_way, commands) => {
  const { gate, state, sent, write } = classWith(BEGIN, STAND);
  await write(history(0, ...commands), STAND);
  expect([state.isWithheld, sent.at(-1)]).toEqual([true, { ...BEGIN, isWithheld: true }]);
  expect(JSON.stringify(sent)).not.toContain(VALUE);
  state.isAllowed = true;
  gate.update();
  expect([state.isWithheld, ...sent.slice(-3)]).toEqual([false, BEGIN, history(0, ...commands), STAND]);
});

it("withholds a history from before the class, with its recording, and still sends heartbeats", async () => {
  const recording: ClassEntry = { t: "recording", id: "r", index: 0, data: VALUE };
  const { sent, write } = classWith({ ...BEGIN, recording: "r" }, recording, history(0, CREATE), STAND);
  await write({ t: "alive" }, STAND);
  expect(sent).toEqual([{ ...BEGIN, isWithheld: true }, { t: "alive" }]);
  await write(history(0, HARMLESS), STAND);
  expect(sent.slice(2)).toEqual([BEGIN, history(0, HARMLESS), { t: "alive" }, STAND]);
});

it("never sends a secret value that was undone before the class began", () => {
  const { state, sent } = classWith(BEGIN, history(0, HARMLESS, CREATE), history(1), STAND);
  expect([state.isWithheld, sent]).toEqual([false, [BEGIN, history(0, HARMLESS), STAND]]);
});

it("keeps a shared and undone secret value from the late joiners of a new class", async () => {
  const { gate, state, write } = classWith(BEGIN);
  state.isAllowed = true;
  await write(history(0, HARMLESS, CREATE), STAND);
  await write(history(1), STAND);
  state.isAllowed = false;
  gate.update();
  const late: ClassEntry[] = [];
  gate.log.read(0, (entry) => late.push(entry));
  await write(STAND);
  expect(late).toEqual([BEGIN, history(0, HARMLESS), STAND, STAND]);
});

it("withholds a slide's own text, and resumes with the next slide", async () => {
  const slide = { body: { markdown: `\`\`\`\npassword: ${VALUE}\n\`\`\``, isTitle: false } } as Slide;
  const { state, sent, write } = classWith();
  await write(BEGIN, { ...STAND, projection: { slide, selected: "", camera: null, truth: true } });
  expect(state.isWithheld).toBe(true);
  await write(BEGIN, STAND);
  expect(sent).toEqual([{ ...BEGIN, isWithheld: true }, BEGIN, history(0), STAND]);
});

it("sends a built-in lesson's secret value, but not another one during that lesson", async () => {
  const line = "kubectl create secret generic db --from-literal=password=tea";
  builtInOpened({ steps: [{ moves: [{ line }], see: "The admin has a password." }] });
  const { state, sent, write } = classWith(BEGIN);
  await write(history(0, shell(line)), STAND);
  expect(sent).toEqual([BEGIN, history(0, shell(line)), STAND]);
  await write(history(1, shell(line.replace("=tea", "=admin"))));
  expect(state.isWithheld).toBe(true);
});

it("withholds a file's bare value that is also a word of a built-in lesson", async () => {
  builtInOpened({ see: "The administrator logs in." });
  const { state, write } = classWith(BEGIN);
  await write(history(0, withFile("password.txt", "admin\n")));
  expect(state.isWithheld).toBe(true);
});
