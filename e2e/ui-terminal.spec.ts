/** The page's terminal on a real cluster: typed commands and their visible effects. */
// Covers: app/ui/panels/terminal, app/ui/core/editor-drafts
// Sweeps: app/ui/panels/terminal
import { expect } from "@playwright/test";
import type { Locator, Page } from "@playwright/test";
import { displayedTime } from "./combinations/controls";
import { faults } from "./fixtures/faults";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/tab";
import { open, loadPage, runFor, SECOND } from "./fixtures/page";

const screenOf = (page: Page): Locator => page.locator(".xterm-rows");
const row = (page: Page, text: string | RegExp): Locator =>
  screenOf(page).locator("> div").filter({ hasText: text });
/** An empty prompt. */
const prompt = (page: Page): Locator => row(page, /^~ \$\s*$/);

/** Opens the page, pauses the cluster and opens the terminal by its key. */
async function openTerminal(page: Page): Promise<void> {
  await open(page);
  await page.keyboard.press("`");
  await expect(page.getByRole("tab", { name: "kubectl" })).toHaveAttribute("aria-selected", "true");
  await expect(prompt(page)).toHaveCount(1);
}

async function run(page: Page, line: string): Promise<void> {
  await page.keyboard.type(line);
  await page.keyboard.press("Enter");
}

test("runs kubectl and pipes, and Escape leaves the terminal", async ({ page }) => {
  await openTerminal(page);
  await run(page, "kubectl get nodes");
  await expect(row(page, /^worker-2\s+Ready/)).toHaveCount(1);
  await run(page, "k get pods -A | grep coredns | wc -l");
  await expect(row(page, /^2\s*$/)).toHaveCount(1);
  await run(page, "kubectl get nosuch");
  await expect(row(page, `the server doesn't have a resource type "nosuch"`)).toHaveCount(1);
  // Keys of the stage are off while typing: this would toggle the list.
  await page.keyboard.type("v");
  await expect(page.locator("#outline")).toHaveCount(0);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("tab", { name: "kubectl" })).toBeFocused();
  await page.keyboard.press("`");
  await expect(screenOf(page)).toBeHidden();
  await page.keyboard.press("`");
  await expect(row(page, /^worker-2\s+Ready/)).toHaveCount(1);
  // The Terminal button focuses a terminal that is already open.
  await page.keyboard.press("Escape");
  await page.locator(".transport").getByRole("button", { name: "Terminal" }).click();
  await run(page, "");
  await expect(row(page, "v: command not found")).toHaveCount(1);
});

test("using a pod's short name prints a hint with its full name", async ({ page }) => {
  await openTerminal(page);
  const pods = page.locator('[data-pod^="default/web-"]');
  const whole = (await pods.first().getAttribute("data-pod"))?.split("/")[1] ?? "";
  await run(page, `kubectl delete pod ${whole.replace(/-[^-]+(-[^-]+)$/, "$1")}`);
  await expect(row(page, `The stage shows short names. Type the full name: ${whole}.`)).toHaveCount(1);
  await run(page, "clear; kubectl logs web");
  await expect(row(page, "Each pod of web has its own name. Type one of them: web-")).toHaveCount(1);
  await run(page, `clear; kubectl delete pod ${whole}`);
  await expect(row(page, `pod "${whole}" deleted`)).toHaveCount(1);
  await expect(row(page, "Type ")).toHaveCount(0);
});

test("keys typed outside the open terminal go to the terminal and trigger no shortcut", async ({ page }) => {
  await openTerminal(page);
  const card = page.locator("section[data-host=worker-2]");
  await card.locator(".name").click();
  await run(page, "Kubectl get nodes -o wide | wc -l");
  await expect(row(page, "Kubectl: command not found")).toHaveCount(1);
  await card.locator(".name").click();
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Control+c");
  await card.locator(".name").click();
  await run(page, "kubectl get nodes");
  await expect(row(page, /^worker-2\s+Ready/)).toHaveCount(1);
  // While a file is open, the editor receives the keys.
  await run(page, "vi note");
  await expect(page.getByRole("textbox", { name: "Editor: note" })).toBeFocused();
  await card.locator(".name").click();
  await page.keyboard.type("kx");
  await expect(page.getByRole("textbox", { name: "Editor: note" })).toHaveText("kx");
  await expect(card).toHaveAttribute("data-actual", "on");
  await expect(page.locator("[data-cut]")).toHaveCount(0);
});

test("a destructive shortcut needs confirmation, which stray typing cannot give", async ({ page }) => {
  await openTerminal(page);
  await page.keyboard.press("Escape");
  await expect(screenOf(page)).toBeHidden();
  const card = page.locator("section[data-host=worker-2]");
  await card.locator(".name").click();
  const question = page.getByRole("alertdialog", { name: "worker-2: Power off?" });
  await run(page, "kubectl get nodes");
  await page.keyboard.press("Tab");
  await run(page, "");
  await expect(question).toBeVisible();
  expect(await faults(page, "[role=alertdialog]")).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(question).toBeHidden();
  await expect(card.locator(".name")).toBeFocused();
  // Stray letters are also harmless in the menu that Enter opens: W opens Why, and Enter reopens the menu.
  await run(page, "");
  await run(page, "pwd");
  await expect(page.getByRole("tab", { name: "Why" })).toHaveAttribute("aria-selected", "true");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("menu")).toHaveCount(0);
  await expect(card).toHaveAttribute("data-actual", "on");
  await card.locator(".name").click();
  await page.keyboard.press("k");
  await page.keyboard.press("Control+Enter");
  await expect(card).toHaveAttribute("data-actual", "off");
});

test("Tab completes programs, kinds, names and files; the history can be walked and searched", async ({
  page,
}) => {
  await openTerminal(page);
  await page.keyboard.type("kube");
  await page.keyboard.press("Tab");
  await page.keyboard.type("get deploym");
  await page.keyboard.press("Tab");
  await page.keyboard.type("we");
  await page.keyboard.press("Tab");
  await expect(row(page, /^~ \$ kubectl get deployments?(?:\.apps)? web/)).toHaveCount(1);
  await page.keyboard.press("Enter");
  await expect(row(page, /^web\s+3\/3/)).toHaveCount(1);
  await page.keyboard.type("cat po");
  await page.keyboard.press("Tab");
  await run(page, "| head -2");
  await expect(row(page, /^kind: Pod/)).toHaveCount(1);
  await page.keyboard.press("Control+r");
  await page.keyboard.type("deploy");
  await expect(row(page, /\(search\)`deploy': kubectl get deployments?/)).toHaveCount(1);
  await page.keyboard.press("Enter");
  await expect(row(page, /^web\s+3\/3/)).toHaveCount(2);
  // At the prompt, Ctrl+K cuts the line instead of opening Search.
  await page.keyboard.type("cut echo ");
  for (const key of "waykyey") await page.keyboard.press(`Control+${key}`);
  await run(page, "");
  await expect(row(page, /^cut cut\s*$/)).toHaveCount(1);
});

test("a command updates the stage, and Undo reverts it together with later input", async ({ page }) => {
  await openTerminal(page);
  const ready = page.locator('[data-pod^="default/web-"][data-fill=full]');
  await expect(ready).toHaveCount(3);
  await run(page, "kubectl delete pods -l app=web --wait=false");
  await expect(row(page, /^pod "web-\S+" deleted/)).toHaveCount(3);
  const ending = page.locator('[data-pod^="default/web-"][data-look=terminating]');
  await expect(ending).toHaveCount(3);
  await run(page, "echo later");
  await expect(row(page, /^later/)).toHaveCount(1);
  await page.getByRole("button", { name: /Undo: / }).click();
  await expect(ready).toHaveCount(3);
  await expect(ending).toHaveCount(0);
  await expect(row(page, /rewound to/)).toHaveCount(1);
  await page.getByRole("group", { name: /Terminal/ }).click();
  await page.keyboard.press("ArrowUp");
  await expect(prompt(page)).toHaveCount(1);
});

test("the terminal distinguishes an opened session from a rewind", async ({ page }) => {
  await openTerminal(page);
  await run(page, "kubectl scale deployment web --replicas=4");
  await expect(row(page, /scaled/)).toHaveCount(1);
  await page.evaluate(async () => window.kubarium.open(await window.kubarium.save()));
  await expect(row(page, /──/)).toHaveText([/another cluster/]);
  await page.getByRole("button", { name: /Undo: / }).click();
  await expect(row(page, /──/)).toHaveText([/another cluster/, /rewound to/]);
});

test("a watch runs until Ctrl+C, and a workload's button shows its kubectl equivalent", async ({ page }) => {
  await openTerminal(page);
  await run(page, "kubectl get pods -w");
  await expect(row(page, /^web-\S+\s+1\/1/)).toHaveCount(3);
  await expect(page.getByText("Time is paused.")).toBeVisible();
  await page.getByRole("button", { name: "Scale web up" }).click();
  await runFor(page, 5);
  await expect(row(page, /^web-\S+\s+0\/1\s+Pending/).first()).toBeVisible();
  await expect(row(page, "kubectl scale deployment/web --replicas=4")).toHaveCount(1);
  await page.getByRole("group", { name: /Terminal/ }).click();
  await page.keyboard.press("Control+c");
  await expect(row(page, "^C")).toHaveCount(1);
  await run(page, "echo $?");
  await expect(row(page, /^130/)).toHaveCount(1);
});

test("an output line highlights its pod on the stage, and a click selects the pod", async ({ page }) => {
  await openTerminal(page);
  await run(page, "kubectl get pods");
  const line = row(page, /^web-\S+\s+1\/1/).first();
  await expect(line).toBeVisible();
  const name = (/^(\S+)/.exec((await line.textContent()) ?? "") ?? [])[1] ?? "";
  const box = await line.boundingBox();
  if (!box) throw new Error("the line is not on the screen");
  await page.mouse.move(box.x + 20, box.y + box.height / 2);
  await page.mouse.move(box.x + 24, box.y + box.height / 2);
  const pod = page.locator(`[data-pod="default/${name}"]`);
  await expect(pod).toHaveAttribute("data-pointed", "true");
  await page.mouse.click(box.x + 24, box.y + box.height / 2);
  await page.mouse.move(box.x + 24, 100);
  await expect(pod).not.toHaveAttribute("data-pointed", "true");
  await page.keyboard.press("Escape");
  await page.keyboard.press("i");
  await expect(page.getByRole("heading", { name })).toBeVisible();
});

test("vi opens the editor; saved text is in the file, unsaved changes can be brought back", async ({
  page,
}) => {
  await openTerminal(page);
  await run(page, "vi pod.yaml");
  const editor = page.getByRole("region", { name: "Editor: pod.yaml" });
  await expect(editor.getByRole("textbox")).toBeFocused();
  await page.keyboard.press("Control+Home");
  await page.keyboard.type("# mine");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  await expect(editor).toHaveCount(0);
  await page.getByRole("button", { name: "Reopen with my changes" }).click();
  await expect(editor.getByText("# mine")).toBeVisible();
  await page.keyboard.press("Control+s");
  await expect(editor).toHaveCount(0);
  await run(page, "head -1 pod.yaml");
  await expect(row(page, /^# mine/)).toHaveCount(1);
});

test("the drafts of vi, kubectl edit and Edit YAML survive a reload", async ({ page }) => {
  const editor = page.getByRole("region", { name: /^Editor: / });
  const editYaml = async (): Promise<void> => {
    await page.locator('[data-entity="workload:Deployment/default/web"]').first().click({ button: "right" });
    await page.getByRole("menuitem", { name: /^Edit/ }).click();
    await page.getByRole("tab", { name: "YAML" }).click();
  };
  await openTerminal(page);
  await run(page, "kubectl scale deploy/web --replicas=2 && kubectl edit deploy/web");
  await editor.getByText(/^\s*revisionHistoryLimit: 10$/).click();
  await page.keyboard.press("End");
  await page.keyboard.type("7");
  await page.keyboard.press("Escape");
  await expect(row(page, "Edit cancelled")).toHaveCount(1);
  await editYaml();
  await page.locator("[data-action=edit-yaml]").click();
  await expect(page.locator("[data-yaml-editor]").getByRole("textbox")).toBeFocused();
  await page.keyboard.type("# inspector ");
  await screenOf(page).click({ force: true });
  await run(page, "vi app1.yaml");
  await expect(editor.getByRole("textbox")).toBeFocused();
  await page.keyboard.type("kind: Pod");

  await openTerminal(page);
  await run(page, "vi app1.yaml");
  await editor.getByRole("button", { name: "Restore my changes" }).click();
  await expect(editor.getByRole("textbox")).toHaveText("kind: Pod");
  await page.keyboard.press("Control+s");
  await page.getByRole("group", { name: "deployment/web" }).getByText("Reopen with my changes").click();
  await editor.getByRole("button", { name: "Save" }).click();
  await expect(row(page, "deployment.apps/web edited")).toHaveCount(1);
  await expect(page.getByText("was closed without saving")).toHaveCount(0);
  await editYaml();
  await expect(page.locator("[data-yaml-editor]")).toContainText("# inspector");
});

for (const where of ["on the workstation", "in a pod"]) {
  test(
    `${where} the editor shows its shortcuts, and the same command reopens it`,
    soakUnless(where === "in a pod"),
    async ({ page }) => {
      await openTerminal(page);
      await page.evaluate(() => window.kubarium.resume());
      if (where === "in a pod") {
        await run(page, "kubectl exec -it deploy/web -- sh");
        await expect(row(page, /#\s*$/)).toHaveCount(1);
      }
      await run(page, "vi /tmp/note");
      const editor = page.getByRole("region", { name: "Editor: /tmp/note" });
      await expect(editor.getByRole("textbox")).toBeFocused();
      await expect.soft(editor).toContainText("Close without saving (Esc)");
      // Type as a vi user would.
      await page.keyboard.type("mine");
      await page.keyboard.press("Escape");
      await expect(editor).toHaveCount(0);
      await run(page, ":wq");
      await expect(row(page, /:wq: .*not found/)).toHaveCount(1);
      await page.getByRole("button", { name: "Reopen with my changes" }).click();
      await expect(editor.getByRole("textbox")).toHaveText("mine");
    },
  );
}

test("a long command moves a paused clock by a minute, and lines typed meanwhile run after it", async ({
  page,
}) => {
  await openTerminal(page);
  const from = await displayedTime(page);
  await run(page, "sleep 100");
  await expect.poll(() => displayedTime(page)).toBeGreaterThan(from + 60 * SECOND);
  await run(page, "echo typed ahead | tr a-z A-Z");
  await page.keyboard.type("echo begun");
  await expect(page.getByText("Time is paused.")).toBeVisible();
  expect(await displayedTime(page)).toBeLessThan(from + 80 * SECOND);
  await runFor(page, 45);
  await expect(row(page, /TYPED AHEAD/)).toHaveCount(1);
  await expect(row(page, /\$ echo begun\s*$/)).toHaveCount(1);
});

test("the dock can be made taller by keys and by dragging, and the editor leaves the stage in view", async ({
  page,
}) => {
  await openTerminal(page);
  const zoom = async (): Promise<number> => {
    const box = await page.locator("section[data-host=master-1]").boundingBox();
    return (box?.width ?? 0) / 302;
  };
  await expect.poll(zoom).toBeGreaterThan(0.64);
  await run(page, "vi web.yaml");
  const editor = page.getByRole("region", { name: "Editor: web.yaml" });
  await expect(editor.getByRole("textbox")).toBeFocused();
  await expect.poll(zoom).toBeGreaterThan(0.64);
  await page.keyboard.press("Escape");
  await expect(editor).toHaveCount(0);
  const handle = page.getByRole("separator", { name: "Height of the dock" });
  const height = async (): Promise<number> => Number(await handle.getAttribute("aria-valuenow"));
  const first = await height();
  await handle.focus();
  await page.keyboard.press("ArrowUp");
  await expect.poll(height).toBe(first + 20);
  await page.keyboard.press("Enter");
  await expect.poll(height).toBe(first);
  const box = await handle.boundingBox();
  if (!box) throw new Error("the handle is not on the screen");
  await page.mouse.move(box.x + 300, box.y + 6);
  await page.mouse.down();
  await page.mouse.move(box.x + 300, box.y - 94);
  await page.mouse.up();
  await expect.poll(height).toBeGreaterThan(first + 90);
  await page.getByRole("button", { name: "Shorter" }).click();
  await expect.poll(height).toBe(first);
});

test("runs programs that change no cluster", async ({ page }) => {
  await loadPage(page);
  await test.step("input that is typed while the terminal is loading is kept", async () => {
    await page.keyboard.press("`");
    await run(page, "echo abcdefghijklmnopqrstuvwxyz | tr a-z A-Z");
    await expect(row(page, /^ABCDEFGHIJKLMNOPQRSTUVWXYZ/)).toHaveCount(1);
    await page.evaluate(() => window.kubarium.pause());
  });
  await test.step("etcdctl lists the members when given etcd's certificate", async () => {
    await run(page, "source etcd.env; etcdctl member list");
    await expect(row(page, /^3, started, master-3/)).toHaveCount(1);
  });
  await test.step("several pasted lines run one after another, here-documents too", async () => {
    const pasted = "cat > note <<EOF\none\ntwo\nEOF\nwc -l note\necho done | tr a-z A-Z\n";
    await page.evaluate((text) => {
      const data = new DataTransfer();
      data.setData("text/plain", text);
      document
        .querySelector(".xterm-helper-textarea")
        ?.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true }));
    }, pasted);
    await expect(row(page, /^2 note/)).toHaveCount(1);
    await expect(row(page, /^DONE/)).toHaveCount(1);
  });
  await test.step("the editor finds text beyond the lines in view, and Escape closes the search first", async () => {
    await run(page, "seq 300 > numbers && echo 'the end' >> numbers && vi numbers");
    const editor = page.getByRole("region", { name: "Editor: numbers" });
    await expect(editor.getByRole("textbox")).toBeFocused();
    const line = editor.locator(".cm-line", { hasText: "the end" });
    await expect(line).toHaveCount(0);
    await page.keyboard.press("Control+f");
    await page.keyboard.type("the end");
    await page.keyboard.press("Enter");
    await expect(line).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(editor.getByRole("textbox", { name: "Find" })).toHaveCount(0);
    await page.keyboard.press("Escape");
    await expect(editor).toHaveCount(0);
  });
});

for (const theme of ["dark", "light"]) {
  test(
    `the dock has no accessibility violations in the ${theme} theme`,
    soakUnless(theme === "light"),
    async ({ page }) => {
      await open(page, `/?theme=${theme}`);
      await page.keyboard.press("`");
      await expect(prompt(page)).toHaveCount(1);
      await run(page, "kubectl get pods");
      await expect(row(page, /^web-/)).toHaveCount(3);
      await page.getByRole("button", { name: "Screen reader support" }).click();
      expect(await faults(page, ".dock")).toEqual([]);
      await page.getByRole("group", { name: /Terminal/ }).click();
      await run(page, "vi pod.yaml");
      await expect(page.getByRole("textbox", { name: "Editor: pod.yaml" })).toBeFocused();
      expect(await faults(page, ".dock", ".editor")).toEqual([]);
    },
  );
}

test("follows new output after it was scrolled up and then enlarged", async ({ page }) => {
  await openTerminal(page);
  const rows = await screenOf(page).locator("> div").count();
  await run(page, `seq ${rows}`);
  await expect(row(page, new RegExp(`^${rows}\\s*$`))).toHaveCount(1);
  await expect(prompt(page)).toHaveCount(1);
  await page.keyboard.press("Shift+PageUp");
  await expect(prompt(page)).toHaveCount(0);
  await page.locator(".dock-head button:has(.lucide-chevrons-up)").click();
  await expect(prompt(page)).toHaveCount(1);
  await page.locator(".xterm-screen").click();
  await run(page, "seq 101 300");
  await expect(row(page, /^300\s*$/)).toHaveCount(1);
});

test("shows its prompt after it was resized and written to while hidden", async ({ page }) => {
  await openTerminal(page);
  await run(page, "seq 40");
  await expect(row(page, /^40\s*$/)).toHaveCount(1);
  await page.getByRole("tab", { name: "Timeline" }).click();
  await expect(screenOf(page)).toBeHidden();
  await page.keyboard.press("p");
  await page.keyboard.press("+");
  await page.keyboard.press("+");
  await page.getByRole("tab", { name: "kubectl" }).click();
  await expect(row(page, "--replicas=5")).toHaveCount(1);
  await expect(prompt(page)).toHaveCount(1);
});

test("edits, recalls and completes a line inside ssh", async ({ page }) => {
  await openTerminal(page);
  await run(page, "ssh worker-1");
  await expect(row(page, /^root@worker-1:~#\s*$/)).toHaveCount(1);
  await page.keyboard.type("wrong");
  await page.keyboard.press("Control+u");
  await page.keyboard.type("s /var/lib/kubelet/conf\t");
  await expect(row(page, "# s /var/lib/kubelet/config.yaml")).toHaveCount(1);
  await page.keyboard.press("Home");
  await run(page, "l");
  await expect(row(page, /^\/var\/lib\/kubelet\/config.yaml/)).toHaveCount(1);
  await expect(row(page, /^root@worker-1:~#\s*$/)).toHaveCount(1);
  await page.keyboard.press("ArrowUp");
  await expect(row(page, /^root@worker-1:~# ls \/var\/lib\/kubelet\/config.yaml/)).toHaveCount(2);
});
