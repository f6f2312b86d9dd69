/** The stage shows what decides routing: every Service, and the revisions of a rollout. */
// Covers: app/ui/views/machines
import { expect } from "@playwright/test";
import { faults } from "./fixtures/faults";
import { chooseFromMenu } from "./fixtures/menu";
import { open } from "./fixtures/page";
import { shell } from "./fixtures/shell";
import { test } from "./fixtures/tab";

test("shows the Services that fit and lists the rest, wires the selected one, and marks revisions", async ({
  page,
}) => {
  await open(page);
  const service = (name: string) => page.locator(`[data-service="default/${name}"]`);
  const lines = page.locator("[data-wire=endpoint]");
  await shell(page, "kubectl create deployment api --image=nginx:1.27 --replicas=2");
  await shell(page, "kubectl expose deployment api --name=zoo --port=80");
  await expect(page.locator("[data-caption=service-made]")).toContainText("You created the Service zoo");
  await expect(lines).toHaveCount(2);

  await shell(
    page,
    ...["api", "broken", "cart"].map((name) => `kubectl create service clusterip ${name} --tcp=80`),
  );
  await page.keyboard.press("p");
  await expect(page.locator("[data-service]")).toHaveText([/web 3 pods/, /broken 0 pods match/]);
  await expect(lines).toHaveCount(3);
  await service("broken").click();
  await expect(lines).toHaveCount(0);

  await page.getByRole("button", { name: "+3 Services" }).click();
  await page.getByRole("menuitem", { name: "zoo" }).click();
  await expect(service("zoo")).toContainText("2 pods");
  await expect(lines).toHaveCount(2);
  const isTruncated = (name: Element): boolean => name.scrollWidth > name.clientWidth;
  for (const name of await page.locator("[data-service] b").all())
    expect(await name.evaluate(isTruncated)).toBe(false);

  await expect(page.locator("[data-revision]")).toHaveCount(0);
  await shell(page, "kubectl set image deployment/web '*=no-such-image'");
  await expect(page.locator("[data-revision=old]")).toHaveCount(3);
  await expect(page.locator("[data-revision=new]")).toHaveAccessibleName(/new revision/);
  expect(await faults(page, "#stage")).toEqual([]);
  await shell(page, "kubectl rollout undo deployment/web");
  await expect(page.locator("[data-revision]")).toHaveCount(0);

  await page.keyboard.press("p");
  await chooseFromMenu(page, "view", "List view");
  await expect(page.locator("#outline [data-service]")).toHaveCount(5);
});
