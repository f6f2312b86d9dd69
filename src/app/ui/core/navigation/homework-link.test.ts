import { expect, it } from "vitest";
import { linkedHomework } from "../../../../shared/contracts/slides";
import { homeworkLink, homeworkQuery } from "./homework-link";

const LESSONS = ["05-a-rolling-update", "70-readiness-liveness-and-startup-probes"];
const [hostedAt, classAt] = ["https://example.org/kubarium/", "http://192.168.1.20:8080/#key=abc"];

it.each([
  [{ hostedAt }, "hosted", "example.org/kubarium/?assign=5,70"],
  [{ hostedAt, classAt }, "hosted", "example.org/kubarium/?assign=5,70"],
  [{ classAt }, "class", "192.168.1.20:8080"],
  [{ hostedAt: "http://localhost:5173/", classAt }, "class", "192.168.1.20:8080"],
  [{ hostedAt: "https://example.org/kubarium.html" }, "hosted", "example.org/kubarium.html?assign=5,70"],
])("leads to the most lasting page that students can reach: %o", (pages, page, typed) => {
  expect(homeworkLink(LESSONS, pages, "en")).toMatchObject({ page, typed });
});

it.each([{}, { classAt: "http://127.0.0.1:8080/" }, { hostedAt: "file:///home/kubarium.html" }])(
  "gives no link that only this computer can open: %o",
  (pages) => {
    expect(homeworkLink(LESSONS, pages, "en")).toBeUndefined();
  },
);

it("has the class's key in the link, and its code for those who type", () => {
  const link = homeworkLink(LESSONS, { classAt, classCode: "1234 5678" }, "en");
  expect(link).toMatchObject({ href: classAt, code: "1234 5678" });
});

it("assigns a lab with the lessons, and opens a single lab directly", () => {
  expect(homeworkQuery([...LESSONS, "lab:workloads"], "en")).toBe("?assign=5,70,lab:workloads");
  expect(homeworkLink(["lab:architecture"], { hostedAt }, "de")?.href).toBe(
    `${hostedAt}?lab=architecture&lang=de`,
  );
});

it("assigns each linked incident once, and skips numbers out of range and other catalogs", () => {
  const queries = ["incident=7", "lab=storage", "incident=007&lang=de", "incident=0", "incident=x"];
  const links = [...queries, "incident=8&catalog=own-1", "incident=9999"].map((query) => `[a](./?${query})`);
  expect(homeworkQuery(linkedHomework(links.join(" ")), "en")).toBe(
    "?assign=incident:7,lab:storage,incident:9999",
  );
});

it("assigns a lesson whose link has further parameters", () => {
  expect(linkedHomework("[a](./?lesson=10-daemonsets&view=loops#top)")).toEqual(["10-daemonsets"]);
});

it("keeps the language, and an id without a number", () => {
  expect(homeworkLink(["10-daemonsets", "mine"], { hostedAt }, "de")?.href).toBe(
    `${hostedAt}?assign=10,mine&lang=de`,
  );
});
