/** Pods on the map: their fill, their words and their accessible names. */
// Covers: app/ui/views/shared/kit, app/ui/views/machines/pods
import AxeBuilder from "@axe-core/playwright";
import { expect } from "@playwright/test";
import { open, runFor } from "./fixtures/page";
import { whilePainted } from "./fixtures/painting";
import { shell } from "./fixtures/shell";
import { soakUnless } from "./fixtures/soak";
import { test } from "./fixtures/tab";

/** Runs in the page. Lists the rows of text that leave their pods. */
const overflowing = (rows: Element[]): (string | null)[] =>
  rows.flatMap((row) => {
    const [inner, outer] = [row.getBoundingClientRect(), row.parentElement?.getBoundingClientRect()];
    return outer && inner.width <= outer.width && inner.top >= outer.top ? [] : row.textContent;
  });

for (const look of ["theme=light&present=1", "theme=light", "theme=dark&present=1"])
  test(
    `a ready pod is filled and has its tag, and any other is dashed and has its word: ${look}`,
    soakUnless(look === "theme=light"),
    async ({ page }) => {
      await open(page, `/?${look}`);
      await shell(page, `kubectl run bad --image=nope:7 --overrides='{"spec":{"nodeName":"worker-2"}}'`);
      await page.locator("[data-power=worker-1]").click();
      await runFor(page, 30);
      const webOn = (host: string) => page.locator(`[data-host=${host}] [data-pod^="default/web-"]`);
      const [ready, dead, bad] = [
        webOn("worker-3"),
        webOn("worker-1"),
        page.locator('[data-pod="default/bad"]'),
      ];

      await expect(ready).toHaveAccessibleName(/^1\.0 web-\w{5} Ready$/);
      await expect(ready).toHaveCSS("border-top-style", "solid");
      await expect(dead).toHaveAccessibleName(/1\.0 .*not running/);
      await expect(bad).toHaveAccessibleName(/(ErrImagePull|ImagePullBackOff) next pull in \d+s$/);
      for (const pod of [dead, bad]) await expect(pod).toHaveCSS("border-top-style", "dashed");
      expect(await page.locator(".pod-row").evaluateAll(overflowing)).toEqual([]);

      const axe = new AxeBuilder({ page }).setLegacyMode(true).include(".pod");
      const rules = ["color-contrast", "label-content-name-mismatch", "button-name"];
      const { violations } = await whilePainted(page, () => axe.withRules(rules).analyze());
      expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
    },
  );
