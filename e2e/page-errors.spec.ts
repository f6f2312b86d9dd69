/** Errors of the page itself: in rendering, and in loading its code. */
// Covers only what every spec depends on.
import { expect, test } from "@playwright/test";
import { chooseFromMenu } from "./fixtures/menu";
import { open, runFor } from "./fixtures/page";

test("an error in rendering shows the crash screen, and the session continues", async ({ page }) => {
  const crash = page.locator("[data-crash]");
  const restore = crash.getByRole("button", { name: "Restore the page" });
  await open(page);
  await page.evaluate(() => window.kubarium.run({ type: "power-off", host: "worker-3" }));
  await runFor(page, 1);

  // The commit fails in a boundary, and again when React removes the page from its root.
  // The click is in the same task, since any other commit would fail first, and the view would not change.
  await page.getByRole("button", { name: "Objects", exact: true }).evaluate((button: HTMLElement) => {
    for (const element of document.querySelectorAll("#root, #root *"))
      element.removeChild = () => {
        throw new Error("cannot remove");
      };
    button.click();
  });
  await expect(crash).toContainText("cannot remove");
  await page.evaluate(() => Reflect.deleteProperty(document.querySelector("#root") ?? {}, "removeChild"));

  // A view that always fails is closed by the second attempt.
  await page.evaluate(() => {
    const setAttribute: Element["setAttribute"] = Reflect.get(Element.prototype, "setAttribute");
    Element.prototype.setAttribute = function (name, value) {
      if (name === "class" && value === "diagram-body") throw new Error("cannot render");
      setAttribute.call(this, name, value);
    };
  });
  await restore.click();
  await expect(crash).toContainText("cannot render");
  await restore.click();
  await expect(page.locator("section[data-host=worker-3]")).toHaveAttribute("data-actual", "off");
  await expect(crash).toHaveCount(0);
});

test("an action whose code was removed from the host asks for a reload", async ({ page }) => {
  await open(page);
  await page.route(/\/assets\/open-/, (route) => route.fulfill({ status: 404 }));
  await chooseFromMenu(page, "lectures", "Kubernetes architecture");
  await expect(page.locator("[data-toast]")).toContainText("could not be loaded. Reload the page");
});
