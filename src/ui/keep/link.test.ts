import { describe, expect, it } from "vitest";
import { DEFAULT_VIEW } from "../../shared/views";
import { decode } from "./decode";
import { hasSession } from "../store/address";
import { fragmentOf, readLink } from "./link";
import type { View } from "./link";

const VIEW: View = {
  at: 12_345_678,
  selected: { kind: "workload", id: "Deployment/default/web & more" },
  camera: { x: 10, y: -20, zoom: 1.25 },
  diagram: { ...DEFAULT_VIEW, view: "sequence", depth: "writes", root: 7 },
  gap: true,
  inside: { component: "kube-controller-manager", host: "master-2", loop: "job-controller" },
};

describe("a link", () => {
  it("carries any text, and what is shown of it", async () => {
    const text = `{"name":"Klasse 7b – Ausfall 🎉","more":"${"x".repeat(50_000)}"}\n`;
    const fragment = await fragmentOf(text, VIEW);
    expect(hasSession(`https://example.org/kubarium/${fragment}`)).toBe(true);
    expect(fragment.length).toBeLessThan(600);
    expect(await readLink(`https://example.org/${fragment}`)).toEqual({ text, view: VIEW });
  });

  it("carries the workload that is open among many", async () => {
    const diagram = { ...DEFAULT_VIEW, view: "objects", namespace: "shop", workload: "Job/a&b" } as const;
    expect((await readLink(await fragmentOf("{}", { ...VIEW, diagram }))).view.diagram).toEqual(diagram);
  });

  it("without anything shown is the text alone", async () => {
    const fragment = await fragmentOf("{}", { at: undefined, selected: null, camera: null });
    expect((await readLink(fragment)).view).toEqual({ at: undefined, selected: null, camera: null });
  });

  it("says what is wrong with it", async () => {
    const whole = await fragmentOf(`{"a":"${"b".repeat(99)}${Math.PI}"}`, VIEW);
    const data = whole.slice(0, whole.indexOf("&"));
    for (const bad of [data.slice(0, -5), data.replace("s=1.", "s=1.!"), "#s=1.", "#s="])
      await expect(readLink(bad)).rejects.toThrow(/not whole/);
    await expect(readLink(whole.replace("s=1.", "s=7."))).rejects.toThrow(/format 7/);
  });

  it("that unpacks to more than any session is refused", async () => {
    const bomb = await fragmentOf("0".repeat(51 * 1024 * 1024), VIEW);
    await expect(readLink(bomb)).rejects.toThrow(/more than 50 MB/);
  });

  it("is told from a session's text", () => {
    expect(hasSession('{"format":"kubarium session","x":"#s="}')).toBe(false);
    expect(hasSession("#stage")).toBe(false);
  });
});

it("reads text in the encodings that editors write", () => {
  const text = '{"name":"Größe"}';
  const wide = (mark: string): Uint8Array => Buffer.from(mark + text, "utf16le");
  expect(decode(new TextEncoder().encode(text))).toBe(text);
  expect(decode(new TextEncoder().encode(`\uFEFF${text}`))).toBe(text);
  expect(decode(wide("\uFEFF"))).toBe(text);
  expect(decode(wide(""))).toBe(text);
  expect(decode(Buffer.from(wide("\uFEFF")).swap16())).toBe(text);
  expect(decode(Buffer.from("für alle", "latin1"))).toBe("für alle");
  expect(() => decode(Uint8Array.of(0x80, 0x81, 0xff))).toThrow(/UTF-8/);
});
