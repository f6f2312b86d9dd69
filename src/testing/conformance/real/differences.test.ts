import { expect, it } from "vitest";
import { simulated } from "../../../app/i18n/en/simulated";
import { checkDifferences } from "./check-differences";
import { DIFFERENCES, type Difference } from "./differences";

it("quotes only text that appears in Help", () => {
  const statements = [...Object.values(simulated.overview), ...Object.values(simulated.topics)].flat();
  const help = statements.join(" ").replace(/\s+/g, " ");
  const quoted = DIFFERENCES.flatMap(({ reason }) => ("help" in reason ? [reason.help] : []));
  expect(quoted.filter((words) => !help.includes(words))).toEqual([]);
});

it("reports unlisted differences and stale entries", () => {
  const reason = { gate: "A" };
  const list: Difference[] = [
    { in: "stories", pattern: /known/, reason },
    { in: "stories", pattern: /mended/, reason },
    { in: "requests", pattern: /new/, reason },
  ];
  expect(checkDifferences("stories", ["known", "new"], list)).toEqual({
    unlisted: ["new"],
    noLongerDiffer: ["/mended/"],
  });
});
