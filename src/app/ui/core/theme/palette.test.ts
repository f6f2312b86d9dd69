/** State colours must be distinguishable with colour blindness, and all text must be legible. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { Vision } from "./colour";
import { contrast, distance } from "./colour";

const css = readFileSync(new URL("tokens.css", import.meta.url), "utf8");

const [dark = "", light = "", projected = ""] = css
  .split('[data-theme="light"]')
  .map((rules) => rules.slice(0, rules.indexOf("}")));

function tokensOf(...rules: readonly string[]): Record<string, string> {
  const found = rules.join("").matchAll(/--([\w-]+):\s*(#[0-9a-f]{6})\b/g);
  return Object.fromEntries([...found].map(([, name = "", hex = ""]) => [name, hex]));
}

interface Theme {
  readonly name: string;
  readonly rules: readonly string[];
  /** Minimum colour distance between states, and minimum contrast of text and outlines. */
  readonly apart: number;
  readonly words: number;
  readonly outlines: number;
}

const THEMES: readonly Theme[] = [
  { name: "dark", rules: [dark], apart: 30, words: 4.5, outlines: 2.9 },
  { name: "light", rules: [light], apart: 30, words: 4.5, outlines: 2.9 },
  // All projected colours are dark, so they are closer together.
  { name: "projected", rules: [light, projected], apart: 27, words: 7, outlines: 7 },
];

const STATES = ["ready", "creating", "pending", "crash", "terminating", "succeeded", "unknown"];
/** Pairs that are close in tritanopia. Each also differs in outline, fill and icon. */
const CLOSE_IN_TRITAN = new Set([
  "ready creating",
  "creating succeeded",
  "pending crash",
  "pending unknown",
  "terminating succeeded",
  "terminating unknown",
]);
const TEXTS = ["ink", "mut", "dim", "gold", "ready-text", "bad-text"];
const SURFACES = ["bg", "bg2", "zone", "card", "card2", "acting"];

describe.each(THEMES)("the $name theme", ({ rules, apart: minDistance, words, outlines }) => {
  const tokens = tokensOf(...rules);
  const colour = (name: string): string => tokens[name] ?? "#000000";

  it.each(["normal", "protan", "deutan"] as const)("keeps states apart in %s vision", (vision: Vision) => {
    for (const [at, one] of STATES.entries()) {
      for (const other of STATES.slice(at + 1)) {
        const apart = distance(colour(one), colour(other), vision);
        expect(apart, `${one} and ${other}`).toBeGreaterThanOrEqual(minDistance);
      }
    }
  });

  it("keeps states apart in tritan vision, except pairs that differ in shape and label", () => {
    const close: string[] = [];
    for (const [at, one] of STATES.entries()) {
      for (const other of STATES.slice(at + 1)) {
        if (distance(colour(one), colour(other), "tritan") < minDistance) close.push(`${one} ${other}`);
      }
    }
    expect(close.filter((pair) => !CLOSE_IN_TRITAN.has(pair))).toEqual([]);
  });

  it.each(["wire", "pull", "ready", "bad-text"])("gives a wire in %s a contrast of 3:1", (wire) => {
    for (const surface of ["bg", "card"])
      expect(contrast(colour(wire), colour(surface)), surface).toBeGreaterThanOrEqual(3);
  });

  it.each(TEXTS)("gives %s text enough contrast on every surface", (text) => {
    for (const surface of SURFACES) {
      expect(contrast(colour(text), colour(surface)), surface).toBeGreaterThanOrEqual(words);
    }
  });

  it.each(["version-1", "version-2", "version-3"])("gives the text on %s enough contrast", (version) => {
    expect(contrast(colour(version), colour("bg"))).toBeGreaterThanOrEqual(words);
  });

  it.each(STATES)("gives the outline of %s enough contrast", (state) => {
    expect(contrast(colour(state), colour("card"))).toBeGreaterThanOrEqual(outlines);
  });
});
