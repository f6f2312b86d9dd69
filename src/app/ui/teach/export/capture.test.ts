import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { captureSlides } from "./capture";
import type { CapturePlan } from "./sources";
import type { CaptureJob } from "./types";

const frames = new Set<object>();

/** Stands in for the frame: a job's title decides how it ends. */
async function kubariumRenderer(
  { moment: { title } }: CaptureJob,
  onSlide: (slide: object, count: number) => void,
): Promise<object> {
  if (title === "damaged" || title === "playing") onSlide({ notes: "opening" }, 2);
  const count = title === "playing" ? 2 : 1;
  if (title === "damaged") throw new Error("cannot be replayed");
  if (title === "hanging") await new Promise(() => undefined);
  return {
    drawn: new Promise((resolve) => setTimeout(resolve, 10)).then(() => onSlide({ notes: title }, count)),
  };
}

function createElement(): object {
  const frame = {
    style: {},
    contentDocument: {},
    contentWindow: { kubariumRenderer },
    remove: () => frames.delete(frame),
  };
  frames.add(frame);
  return frame;
}

const planOf = (...titles: readonly string[]): CapturePlan => ({
  title: "",
  // The renderer above reads only the title.
  jobs: titles.map((title) => ({ moment: { title }, steps: "moment" }) as CaptureJob),
});

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("location", { pathname: "/" });
  vi.stubGlobal("document", {
    createElement,
    documentElement: {},
    body: { appendChild: (frame: object) => frame },
  });
});
afterEach(() => void vi.useRealTimers());

it("reports a deck's failed moments, and captures the others", async () => {
  const onFailure = vi.fn<(title: string) => void>();
  const slides = captureSlides(planOf("a", "damaged", "b", "hanging", "c"), { theme: "dark", onFailure });
  await vi.runAllTimersAsync();
  expect((await slides).map(({ notes }) => notes)).toEqual(["a", "b", "c"]);
  expect(onFailure.mock.calls.map(([title]) => title)).toEqual(["damaged", "hanging"]);
  expect(frames.size).toBe(0);
});

it("corrects the expected number of slides as each moment opens", async () => {
  const progress: string[] = [];
  const onProgress = ({ length }: readonly unknown[], count: number): void =>
    void progress.push(`${length}/${count}`);
  await Promise.all([
    captureSlides(planOf("playing", "a"), { theme: "dark", onProgress }),
    vi.runAllTimersAsync(),
  ]);
  expect(progress).toEqual(["0/2", "1/3", "2/3", "3/3"]);
});

it("gives up on a step that never finishes, and removes its frame", async () => {
  const outcome = captureSlides(planOf("hanging"), { theme: "dark" }).catch(String);
  await vi.runAllTimersAsync();
  expect([await outcome, frames.size]).toEqual([expect.stringContaining("in time"), 0]);
});
