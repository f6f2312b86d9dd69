import { expect, it, onTestFinished } from "vitest";
import type { PodView } from "../../scene/model/pods";
import { bytesText, mebibytesText, requestsText } from "./placement";
import { activateLanguage } from "./text";
import { clockText, exactSpanText, quantityText, sizeText, speedText, withUnbrokenUnits } from "./units";

it.each([
  ["hold for 120 s.", "hold for 120\u00A0s."],
  ["6 min 22 s, at 66 %", "6\u00A0min 22\u00A0s, at 66\u00A0%"],
  ["worker-2 stops, and 3 hängen", "worker-2 stops, and 3 hängen"],
])("joins numbers only to units in '%s'", (text, joined) => expect(withUnbrokenUnits(text)).toBe(joined));

it.each([
  [1, "1 byte"],
  [128, "128 bytes"],
  [128_000, "125Ki"],
  [2 ** 20, "1Mi"],
])("shows %d bytes as %s, and not as zero", (memoryBytes, expected) => {
  // Only the requests of the pod are read.
  const pod = { cpuMilli: 0, memoryBytes } as PodView;
  expect([bytesText(memoryBytes), mebibytesText(memoryBytes), requestsText(pod)]).toEqual(
    Array(3).fill(expected),
  );
});

it("uses the language's decimal mark", async () => {
  const texts = (): string =>
    [
      clockText(3.3e6),
      exactSpanText(1.7e6),
      speedText(0.25),
      speedText(1.5),
      sizeText(1500, 0),
      quantityText(1.5 * 2 ** 30, String),
    ].join(" ");
  expect(texts()).toBe("00:03.3 1.7 s 0.3× 1.5× 1.5 CPU · 0 GiB 1.5Gi");
  onTestFinished(async () => {
    await activateLanguage("en");
  });
  await activateLanguage("de");
  expect(texts()).toBe("00:03,3 1,7 s 0,3× 1,5× 1,5 CPU · 0 GiB 1,5Gi");
});
