import { decode, decodeFrames } from "modern-gif";
import { expect, it } from "vitest";
import { encodeFrames, type RawFrame } from "./gif";

const SIZE = { width: 64, height: 64 };

/** Irregular enough to need several data blocks, and in a colour that no other frame has. */
const frameAt = (index: number): RawFrame => ({
  data: Uint8ClampedArray.from({ length: SIZE.width * SIZE.height * 4 }, (_, at) =>
    at % 4 === 0 && Math.sin(at * at + index) > 0 ? index * 8 : 255,
  ),
  delay: 100 * (index + 1),
});

it.each([1, 12, 25])("keeps the pixels and delays of %i frames, and loops", async (length) => {
  const frames = Array.from({ length }, (_, index) => frameAt(index));
  const gif = await (await encodeFrames(SIZE, frames, (frame) => Promise.resolve(frame))).arrayBuffer();
  expect(decode(gif)).toMatchObject({ ...SIZE, looped: true });
  const decoded = decodeFrames(gif);
  expect(decoded.map(({ delay }) => delay)).toEqual(frames.map(({ delay }) => delay));
  const errors = decoded.map(({ data }, index) =>
    Math.max(...data.map((value, at) => Math.abs(value - (frames[index]?.data[at] ?? 0)))),
  );
  expect(Math.max(...errors)).toBeLessThan(3);
});
