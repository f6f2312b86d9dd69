import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { BytesReader, bytesOfText, textOfBytes } from "./bytes-text";
import { readTar, writeTar, type TarEntry } from "./tar";

const entry = (name: string, text: string, kind: TarEntry["kind"] = "file"): TarEntry => {
  return { name, kind, text, mode: kind === "folder" ? 0o755 : 0o640, uid: 7, gid: 8, time: 1_767_225_600 };
};

describe("byte strings", () => {
  it("round-trips arbitrary bytes, including invalid UTF-8", () => {
    const all = Uint8Array.from({ length: 4096 }, (_, i) => (i * 7919 + (i >> 3)) % 256);
    expect(bytesOfText(textOfBytes(all))).toEqual(all);
    expect(textOfBytes(new TextEncoder().encode("Grüße 🙂"))).toBe("Grüße 🙂");
    for (const wrong of [
      [0xc0, 0x80],
      [0xed, 0xa0, 0x80],
      [0xf4, 0x90, 0x80, 0x80],
      [0xe2, 0x82],
    ])
      expect([...bytesOfText(textOfBytes(Uint8Array.from(wrong)))]).toEqual(wrong);
  });

  it("decodes characters split across chunks", () => {
    const bytes = new TextEncoder().encode("a é € 🙂");
    const reader = new BytesReader();
    const pieces = Array.from(bytes, (byte) => reader.read(Uint8Array.of(byte)));
    expect(pieces.join("") + reader.end()).toBe("a é € 🙂");
  });
});

describe("tar", () => {
  const long = `${"deep/".repeat(30)}ümlaut.txt`;
  const entries = [
    entry("d", "", "folder"),
    entry("d/a.txt", "é\n"),
    entry(long, "x".repeat(1000)),
    entry("l", "d/a.txt", "link"),
  ];

  it("round-trips entries, and rejects a truncated archive", () => {
    expect(readTar(writeTar(entries))).toEqual(entries);
    expect(readTar(writeTar(entries).slice(0, 700))).toBeUndefined();
    expect(readTar("no archive".repeat(100))).toBeUndefined();
  });

  it("interoperates with the system's tar in both directions", ({ skip }) => {
    skip(spawnSync("tar", ["--version"]).error !== undefined, "the system has no tar");
    const folder = mkdtempSync(path.join(tmpdir(), "kubarium-tar-"));
    try {
      writeFileSync(path.join(folder, "a.tar"), bytesOfText(writeTar(entries)));
      const listed = execFileSync("tar", ["tf", "a.tar"], {
        cwd: folder,
        encoding: "utf8",
        env: { LC_ALL: "C.UTF-8" },
      });
      // The tar of Windows and macOS prints an umlaut in another encoding or normal form.
      const name = process.platform === "linux" ? long : expect.stringMatching(long.replace("ü", ".+"));
      expect(listed.split(/\r?\n/)).toEqual(["d/", "d/a.txt", name, "l", ""]);
      const bytes = Buffer.from([0, 255, 128, 10]);
      writeFileSync(path.join(folder, "binary"), bytes);
      // Otherwise macOS adds an entry for the file's extended attributes.
      execFileSync("tar", ["cf", "b.tar", "binary"], { cwd: folder, env: { COPYFILE_DISABLE: "1" } });
      const [found] = readTar(textOfBytes(readFileSync(path.join(folder, "b.tar")))) ?? [];
      expect(Buffer.from(bytesOfText(found?.text ?? ""))).toEqual(bytes);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
