import { expect, it, vi } from "vitest";
import { MAX_FILE_BYTES } from "../../../../shared/contracts/file-limit";
import { viewOf } from "./deck-file";
import type { DeckMoment } from "./edits";
import { downloadDeck, sensitiveContentOf } from "./sharing";

const mocks = vi.hoisted(() => ({
  download: vi.fn(),
  toast: vi.fn(),
  findSensitiveContent: vi.fn((session: string) => (session === "Secret" ? ["secrets"] : [])),
}));
vi.mock("../../core/components/download", () => mocks);
vi.mock("../../core/persistence/sensitive-content", () => mocks);
vi.mock("../../core/settings/ui-store", () => mocks);

const moment = (session: string, title = ""): DeckMoment => ({
  ...{
    id: "a",
    title,
    notes: "",
    time: 5,
    view: viewOf({}),
    origin: "own",
    thumbnail: "",
    outline: "",
    session,
  },
});

it("scans a moment again only when its session changes", () => {
  const found = [moment(""), moment("", "renamed"), moment("Secret")].map((one) => sensitiveContentOf([one]));
  expect(found).toEqual([[], [], ["secrets"]]);
  expect(mocks.findSensitiveContent).toHaveBeenCalledTimes(2);
});

it("warns about a file that is too large to open, and still saves it", () => {
  downloadDeck([moment("")]);
  expect(mocks.toast).not.toHaveBeenCalled();
  downloadDeck([moment("x".repeat(MAX_FILE_BYTES))]);
  expect(mocks.toast).toHaveBeenCalledWith("bad", expect.any(String), expect.stringContaining("50 MiB"));
  expect(mocks.download).toHaveBeenCalledTimes(2);
});
