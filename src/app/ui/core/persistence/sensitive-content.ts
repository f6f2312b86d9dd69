/** Detects sensitive data that the recipient of a session could read. */
import { PASSWORD_MARK } from "../session/password-mark";

/** Browser visits saved by older builds lack the password mark, so match logins and field names. */
const BROWSER_CREDENTIALS = /"session":"browser".*(?: -u |\/\/[^/ ]*:[^/ ]*@|(?:pass|pw|token)\w{0,9}=)/i;
/** Commands that prompt for a password. */
const PASSWORD_PROMPTS = /"(?:line|text)":".*\b(?:sudo|su|ssh|scp|login)\b/;

const hasPasswordField = (saved: string): boolean =>
  saved.includes(PASSWORD_MARK) || BROWSER_CREDENTIALS.test(saved);

/** Each detector tests the serialized session, which has one entry per line and includes all branches. */
const DETECTORS = [
  ["twin", (saved: string) => /"twin":"/.test(saved.split("\n", 1).join(""))],
  [
    "passwords",
    (saved: string) =>
      hasPasswordField(saved) ||
      /^\{"at":.*passw/im.test(saved) ||
      (saved.includes('"kind":"text"') && PASSWORD_PROMPTS.test(saved)),
  ],
  ["secrets", (saved: string) => /\bsecrets?\b/i.test(saved)],
  ["files", (saved: string) => /"type":"write-file"|"written":\[\{/.test(saved)],
] as const;

export type SensitiveContent = (typeof DETECTORS)[number][0];

export const findSensitiveContent = (saved: string): readonly SensitiveContent[] =>
  DETECTORS.filter(([, detect]) => detect(saved)).map(([kind]) => kind);
