import { pageAddressOf } from "../../core/components/hosted-page-field";
import { expect, it } from "vitest";
import { placeOfPath, placeOfPod } from "../../../../shared/contracts/components";
import { viewOfPath } from "../../../../shared/contracts/views";
import { embed as german } from "../../../i18n/de/embed";
import { embed as english } from "../../../i18n/en/embed";
import { writeFigureAddress } from "../../core/navigation/figure-address";
import { buttonProblem, forNewCluster, iframeHtml, sessionProblem } from "./embed-code";

it("escapes the address and the title", () => {
  expect(iframeHtml("https://example.org/?figure&copy=1", '"><b>Q&A')).toContain(
    'src="https://example.org/?figure&amp;copy=1" title="&quot;&gt;&lt;b&gt;Q&amp;A" loading="lazy"',
  );
});

it.each([
  ["Scale", "scale web to 4", undefined],
  ["Label", "$ kubectl label node worker-1 a=b", undefined],
  [" ", "scale web to 4", { field: "label" }],
  ["Step 1: scale", "scale web to 4", { field: "label" }],
  ["Scale", "", { field: "move", near: "" }],
  ["Scale", "scael web to 4", { field: "move", near: "scale" }],
  ["Pods", "kubectl get pods", { field: "move", near: "$ kubectl get pods" }],
])("finds in the button '%s' with the move '%s' the problem %j", (label, move, problem) => {
  expect(buttonProblem({ label, move })).toEqual(problem);
});

it.each([
  [{ view: viewOfPath("objects/shop") }, "view=objects"],
  [{ view: viewOfPath("sequence/writes/3") }, "view=sequence/writes"],
  [{ inside: placeOfPod("default", "web-1") }, "view=loops"],
  [{ inside: placeOfPath("worker-3/kubelet")! }, "view=loops"],
  [{ inside: placeOfPath("worker-2/kubelet")! }, "inside=worker-2/kubelet"],
])("keeps of %j only %s for a new cluster", (figure, kept) => {
  expect(writeFigureAddress(forNewCluster({ ...figure, workers: 2 }))).toBe(`?figure&${kept}&workers=2`);
});

it.each([
  [8000, 20, undefined],
  [8001, 20, "length"],
  [100, 21, "workers"],
])("finds in a session of %i characters and %i workers the problem %s", (length, workers, problem) => {
  expect(sessionProblem("x".repeat(length), workers)).toBe(problem);
});

it("offers only valid buttons", () => {
  const offered = [english, german].flatMap(({ commonButtons }) =>
    Object.entries(commonButtons).map(([move, label]) => buttonProblem({ label, move })),
  );
  expect(new Set(offered)).toEqual(new Set([undefined]));
});

it.each([
  ["https://example.org/kubarium", "https://example.org/kubarium/"],
  ["https://me:secret@example.org/k/index.html?lesson=1#key=2", "https://example.org/k/index.html"],
  ["example.org", undefined],
  ["file:///home/me/dist/", undefined],
])("reads the host %s as %s", (text, address) => {
  expect(pageAddressOf(text)).toBe(address);
});
