import { createElement, type ComponentProps, type ReactElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it } from "vitest";
import { Checkbox, Field, Input, Select } from "./field";

const CONTROLS: readonly (readonly [string, ReactElement])[] = [
  ["an input", createElement(Input)],
  ["a select", createElement(Select)],
  ["a checkbox", createElement(Checkbox)],
];

describe.each(CONTROLS)("a field with %s", (_, children) => {
  function render(notes: Partial<ComponentProps<typeof Field>>): { html: string; control: string } {
    const props = { label: "Replicas", children, ...notes };
    const html = renderToStaticMarkup(createElement(Field, props));
    return { html, control: /<(?:input|select)[^>]*>/.exec(html)?.[0] ?? "" };
  }

  it("labels the control, which is valid and has no description", () => {
    const { html, control } = render({ hint: false, error: "" });
    expect(control).toContain(` id="${/<label for="([^"]+)"/.exec(html)?.[1]}"`);
    expect(control).not.toMatch(/aria-(?:describedby|invalid)=/);
  });

  it("describes the control by its hint and error, and marks it as invalid", () => {
    const { html, control } = render({ hint: "Number of pods", error: "must not be negative" });
    const ids = /aria-describedby="([^"]+)"/.exec(control)?.[1]?.split(" ") ?? [];
    const texts = ids.map((id) => new RegExp(`id="${id}"[^>]*>([^<]*)`).exec(html)?.[1]);
    expect(texts).toEqual(["Number of pods", "must not be negative"]);
    expect(control).toContain('aria-invalid="true"');
  });
});
