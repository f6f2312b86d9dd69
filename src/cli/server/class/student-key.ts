/** Derives the students' key and code, so that they are the same after a restart. */
import { createHmac, scryptSync } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { secret } from "../guard";

export interface StudentKey {
  readonly key: string;
  /** Two groups of four digits. */
  readonly code: string;
}

/** 96 bits. A longer key would make the QR code too fine for the back row. */
const KEY_BYTES = 12;
const CODE_DIGITS = 8;

/** @param name distinguishes the classes that share a seed */
export function studentKeyOf(seed: string, name: string): StudentKey {
  const bytes = createHmac("sha256", seed).update(name).digest();
  const digits = String(bytes.readUIntBE(KEY_BYTES, 6) % 10 ** CODE_DIGITS).padStart(CODE_DIGITS, "0");
  return {
    key: bytes.subarray(0, KEY_BYTES).toString("base64url"),
    code: `${digits.slice(0, CODE_DIGITS / 2)} ${digits.slice(CODE_DIGITS / 2)}`,
  };
}

/** The same on each server of a room. The slow hash keeps students from guessing the password from their key. */
export const natsSeed = (room: string, teacherPassword: string): string =>
  scryptSync(teacherPassword, `kubarium ${room}`, 32).toString("base64url");

function storedSeed(file: string): string {
  try {
    return readFileSync(file, "utf8").trim();
  } catch {
    return "";
  }
}

/**
 * The seed of this user's classes, from a file that only they can read.
 * @throws if a new seed cannot be stored
 */
export function localSeed(file: string, renews: boolean): string {
  const stored = renews ? "" : storedSeed(file);
  if (stored !== "") return stored;
  const seed = secret();
  mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 });
  writeFileSync(file, `${seed}\n`, { mode: 0o600 });
  return seed;
}
