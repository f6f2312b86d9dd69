import { describe, expect, it } from "vitest";
import { DEFAULT_VIEW } from "../../../../shared/contracts/views";
import { decode } from "./decode";
import { hasSession } from "../navigation/address";
import { fragmentOf, readLink } from "./link";
import type { LinkedView } from "./link";

const VIEW: LinkedView = {
  at: 12_345_678,
  selected: { kind: "workload", id: "Deployment/default/web & more" },
  camera: { x: 10, y: -20, zoom: 1.25 },
  diagram: { ...DEFAULT_VIEW, view: "sequence", depth: "writes", root: 7 },
  gap: true,
  inside: { component: "kube-controller-manager", host: "master-2", loop: "job-controller" },
};

describe("session link", () => {
  it("round-trips arbitrary text and the view", async () => {
    const text = `{"name":"Klasse 7b – Ausfall 🎉","more":"${"x".repeat(50_000)}"}\n`;
    const fragment = await fragmentOf(text, VIEW);
    expect(hasSession(`https://example.org/kubarium/${fragment}`)).toBe(true);
    expect(fragment.length).toBeLessThan(600);
    expect(await readLink(`https://example.org/${fragment}`)).toEqual({ text, view: VIEW });
  });

  it("round-trips the open workload", async () => {
    const diagram = { ...DEFAULT_VIEW, view: "objects", namespace: "shop", workload: "Job/a&b" } as const;
    expect((await readLink(await fragmentOf("{}", { ...VIEW, diagram }))).view.diagram).toEqual(diagram);
  });

  it("round-trips an empty view", async () => {
    const fragment = await fragmentOf("{}", { at: undefined, selected: null, camera: null });
    expect((await readLink(fragment)).view).toEqual({ at: undefined, selected: null, camera: null });
  });

  it("rejects truncated data and unknown formats", async () => {
    const whole = await fragmentOf(`{"a":"${"b".repeat(99)}${Math.PI}"}`, VIEW);
    const data = whole.slice(0, whole.indexOf("&"));
    for (const bad of [data.slice(0, -5), data.replace("s=1.", "s=1.!"), "#s=1.", "#s="])
      await expect(readLink(bad)).rejects.toThrow(/incomplete/);
    await expect(readLink(whole.replace("s=1.", "s=7."))).rejects.toThrow(/format 7/);
  });

  it("rejects a decompression bomb", async () => {
    const bomb = await fragmentOf("0".repeat(51 * 1024 * 1024), VIEW);
    await expect(readLink(bomb)).rejects.toThrow(/more than 50 MB/);
  });

  it("does not mistake session JSON or other fragments for a link", () => {
    expect(hasSession('{"format":"kubarium session","x":"#s="}')).toBe(false);
    expect(hasSession("#stage")).toBe(false);
  });
});

it("decodes UTF-8, UTF-16 and Latin-1 text", () => {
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
