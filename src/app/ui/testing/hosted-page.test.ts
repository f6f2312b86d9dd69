import { afterEach, expect, it, vi } from "vitest";
import { pageAddressOf } from "../core/components/hosted-page-field";
import { hostedPageEntered, publicLink, sessionLinks } from "../core/settings/hosted-page";

vi.mock("../core/session/classes", () => ({ followsClass: () => false }));

afterEach(() => {
  hostedPageEntered(undefined);
  vi.unstubAllGlobals();
});

const ENDING = "?view=sequence#s=1.abc";

it.each([
  "file:///home/Zo%C3%AB/a%20%23/kubarium.html",
  "file://share/kubarium.html",
  "http://localhost:8080/",
  "http://[::1]/",
])("gives a link from %s only on a hosted copy", (page) => {
  vi.stubGlobal("location", new URL(page));
  expect(pageAddressOf(page)).toBeUndefined();
  expect(publicLink(page + ENDING)).toBeUndefined();
  hostedPageEntered(pageAddressOf("https://example.org/7/kubarium.html?embed=1"));
  expect(publicLink(page + ENDING)).toBe(`https://example.org/7/kubarium.html${ENDING}`);
});

it("keeps a link from a hosted copy", () => {
  const link = `https://example.org/k/${ENDING}`;
  vi.stubGlobal("location", new URL(link));
  expect(publicLink(link)).toBe(link);
});

it.each([
  ["file:///home/kubarium.html", {}],
  ["http://localhost:8080/", { forThisComputer: `http://localhost:8080/${ENDING}` }],
])("offers a session's link from %s to others only on a hosted copy", (page, own) => {
  vi.stubGlobal("location", new URL(page));
  expect(sessionLinks(page + ENDING)).toEqual(own);
  hostedPageEntered("https://example.org/k/");
  expect(sessionLinks(page + ENDING)).toEqual({ ...own, forOthers: `https://example.org/k/${ENDING}` });
});
