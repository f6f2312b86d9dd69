/** The drafts of `vi`, `kubectl edit` and Edit YAML, across reloads and tabs. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { Editing } from "../panels/terminal/editing";
import { mergeLines } from "../panels/terminal/merge-lines";

/** Like the browser's, its enumerable members are the stored keys. */
class FakeStorage {
  #isFull = false;
  fill(): void {
    this.#isFull = true;
  }
  getItem(key: string): unknown {
    return Reflect.get(this, key) ?? null;
  }
  setItem(key: string, value: string): void {
    if (this.#isFull) throw new DOMException("full", "QuotaExceededError");
    Reflect.set(this, key, value);
  }
  removeItem(key: string): void {
    Reflect.deleteProperty(this, key);
  }
}

let local: FakeStorage;
let session: FakeStorage;

beforeEach(() => {
  vi.stubGlobal("localStorage", (local = new FakeStorage()));
  vi.stubGlobal("sessionStorage", (session = new FakeStorage()));
});
afterEach(() => void vi.unstubAllGlobals());

/** A reload, or another tab. */
async function loadPage() {
  vi.resetModules();
  const events = new EventTarget();
  vi.stubGlobal("addEventListener", events.addEventListener.bind(events));
  const { useEditorDrafts } = await import("../core/editor-drafts/draft-store");
  const { useUi } = await import("../core/settings/ui-store");
  const { EditSession } = await import("../panels/terminal/edit-session");
  const editing = await import("../panels/terminal/editing");
  const drafts = () => useEditorDrafts.getState().drafts;
  const open = (command: string, fields: Partial<Editing> = {}) => {
    const name = command.split(" ").at(-1) ?? "";
    const file = { id: "1", name, text: "", cwd: "/root", command, input: "", done: () => {}, ...fields };
    editing.openEditor(file);
    return EditSession.of(file);
  };
  const texts = (): string[] => drafts().map(({ text }) => text);
  const fire = (type: string): boolean => events.dispatchEvent(new Event(type, { cancelable: true }));
  return { ...editing, useUi, drafts, texts, open, fire };
}

const objectText = (name: string, version: number, replicas = 3): string =>
  `# Please edit\napiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: ${name}\n  namespace: default\n` +
  `  resourceVersion: "${version}"\n  uid: u${version}\nspec:\n  replicas: ${replicas}\n  paused: false\n`;

const kubectlFile = (text: string): Partial<Editing> => ({
  name: `/tmp/kubectl-edit-${text.length}.yaml`,
  text,
});

test("a draft belongs to one file, however that is named", async () => {
  (await loadPage()).open("vi app1.yaml").change("one");
  const page = await loadPage();
  const offers = (command: string, fields?: Partial<Editing>): boolean =>
    page.open(command, fields).accepts(page.drafts()[0]!);
  expect(page.texts()).toEqual(["one"]);
  expect(offers("nano ../app1.yaml", { cwd: "/root/shop" })).toBe(true);
  expect(offers("kubectl run a --image=a --dry-run=client -o yaml > app1.yaml; vi app1.yaml")).toBe(true);
  expect(offers("vi app2.yaml")).toBe(false);
  expect(offers("vi app1.yaml", { cwd: "/root/shop" })).toBe(false);
  expect(offers("kubectl exec -it web -- vi app1.yaml")).toBe(false);
  expect(offers("ssh worker-1", { name: "app1.yaml", input: "vi app1.yaml" })).toBe(false);
  page.requestDraft(page.drafts()[0]!);
  expect(page.open("vi app2.yaml").text).toBe("");
  page.requestDraft(page.drafts()[0]!);
  page.open("vi app1.yaml").save();
  expect((await loadPage()).texts()).toEqual([]);
});

test("a draft of kubectl edit belongs to its object, and takes over that object's later changes", async () => {
  const edited = (text: string): string => text.replace("paused: false", "paused: [tru");
  (await loadPage())
    .open("kubectl edit deploy web1", kubectlFile(objectText("web1", 5)))
    .change(edited(objectText("web1", 5)));
  const page = await loadPage();
  const draft = page.drafts()[0]!;
  expect(page.open("kubectl edit deploy web2", kubectlFile(objectText("web2", 5))).accepts(draft)).toBe(
    false,
  );
  page.requestDraft(draft);
  const restored = page.open("k edit deployment/web1", kubectlFile(objectText("web1", 812, 1)));
  expect(restored.text).toBe(edited(objectText("web1", 812, 1)));
  restored.save();
  expect(page.texts()).toEqual([]);
  page.open("k edit deployment/web1", kubectlFile(`# A syntax error\n${restored.text}`));
  expect((await loadPage()).drafts()).toMatchObject([{ subject: draft.subject, name: "deployment/web1" }]);
});

test("where both have changed a line, the draft wins", () => {
  expect(mergeLines("a\nb\nc\nd", "a\nB\nc\nd\ne", "0\nA\nx\nc")).toBe("a\nB\nc\ne");
  expect(mergeLines("a\nb\nc", "a\nc", "A\nB\nC")).toBe("A\nC");
});

test("a password that a command asked for is not stored", async () => {
  (await loadPage()).open("ssh worker-1", { name: "/etc/hosts", input: "hunter2" }).change("x");
  expect(JSON.stringify(local)).not.toContain("hunter2");
});

test("two tabs that continue one draft keep both texts", async () => {
  const first = await loadPage();
  first.open("vi a").change("first");
  const second = await loadPage();
  second.requestDraft(second.drafts()[0]!);
  second.open("vi a").change("second");
  first.fire("pagehide");
  expect((await loadPage()).texts().toSorted()).toEqual(["first", "second"]);
});

test("with full storage, a draft survives a reload, and leaving the page needs a confirmation", async () => {
  const page = await loadPage();
  const editor = page.open("vi a");
  editor.change("fits");
  expect(page.fire("beforeunload")).toBe(true);
  local.fill();
  editor.change("later");
  expect(page.fire("beforeunload")).toBe(false);
  expect((await loadPage()).texts()).toEqual(["later"]);
  session.fill();
  editor.change("last");
  expect(page.drafts()).toMatchObject([{ text: "last", storage: "memory" }]);
});

test("no draft is evicted, and damaged records are ignored", async () => {
  const record = { format: 1, editor: "file", subject: "a", name: "a", text: "a", saved: 1 };
  const damaged = ["{", "null", { ...record, format: 2 }, { ...record, text: 1 }, { ...record, saved: 1e99 }];
  for (const [n, value] of damaged.entries())
    local.setItem(`kubarium.draft.${n}`, typeof value === "string" ? value : JSON.stringify(value));
  const page = await loadPage();
  expect(page.drafts()).toEqual([]);
  for (let n = 0; n <= 20; n++) page.open(`vi file${n}`).change("text");
  for (let n = 0; n < 4; n++) page.open(`vi large${n}`).change("x".repeat(300_000));
  expect((await loadPage()).drafts()).toHaveLength(25);
});

test("a draft of Edit YAML returns for its object, also in another cluster, until it is discarded", async () => {
  const pod = (name: string): object => ({ apiVersion: "v1", kind: "Pod", metadata: { name } });
  const loadForms = async () => ({
    ...(await loadPage()),
    ...(await import("../panels/inspector/forms/drafts")),
    ...(await import("../panels/inspector/forms/stored-yaml")),
  });
  const before = await loadForms();
  before.enterValue("yaml pod:1", pod("a"), "yaml", "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n");
  expect(before.texts()).toEqual([]);
  before.enterValue("yaml pod:1", pod("a"), "yaml", "half: [");
  before.useDrafts.setState({}, true);
  expect(before.restoreYamlDraft("yaml pod:1", null)).toBe(true);
  const page = await loadForms();
  expect(page.restoreYamlDraft("yaml pod:1", pod("b"))).toBe(false);
  expect(page.restoreYamlDraft("yaml pod:2", pod("a"))).toBe(true);
  expect(page.useDrafts.getState()["yaml pod:2"]).toMatchObject({
    base: pod("a"),
    values: { yaml: "half: [" },
  });
  page.discardDraft("yaml pod:2");
  expect(Object.keys(local)).toEqual([]);
});

test("a continued draft keeps the members of another version", async () => {
  (await loadPage()).open("vi a.yaml").change("one");
  const [key = ""] = Object.keys(local);
  local.setItem(key, String(local.getItem(key)).replace("{", '{"extra":1,'));
  const page = await loadPage();
  page.requestDraft(page.drafts()[0]!);
  page.open("vi a.yaml").change("two");
  expect((await loadPage()).drafts()).toMatchObject([{ text: "two", extra: 1 }]);
});
