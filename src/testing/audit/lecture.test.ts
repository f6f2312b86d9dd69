/** Audits each slide of the lectures: every beat, also those that the slide leaves out. */
import { expect, it, vi } from "vitest";
import { readLecture } from "../../app/article/pages";
import { LECTURES } from "../../app/lessons/units/lectures";
import { BackgroundCluster } from "../../app/ui/core/slides/background-cluster";
import { playScript } from "../../app/ui/core/slides/run-script";
import type { HistoryEntry } from "../../cluster/commands";
import { failuresOf } from "./failures";
import { line, wait } from "./scenarios/moves";

vi.mock("../../app/ui/core/session/worker-connection", () => import("../../app/ui/testing/same-thread"));

for (const lecture of LECTURES)
  for (const { id, script } of (await readLecture(lecture)).slides.filter(({ body }) => !body))
    it(`shows a true picture on the slide ${lecture.name}/${id}`, async () => {
      const { session, end } = await playScript(new BackgroundCluster(false), script);
      const entries: HistoryEntry[] = JSON.parse(session).lines[0].entries;
      const moves = entries.flatMap(({ at, command }, index) => [
        command.type === "shell" ? line(command.line) : command,
        wait(((entries[index + 1]?.at ?? end.time) - at) / 1e6),
      ]);
      expect(failuresOf({ id, config: script.cluster, moves })).toBe("");
    });
