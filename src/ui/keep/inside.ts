/** What whoever gets a session can read in it. */
import { keepWords } from "../i18n/keeping";
import { useClasses } from "../store/classes";
import { PASSWORD_MARK } from "../store/password-mark";
import { openSession } from "../store/session";

/** Visits of older builds have no mark: logins and the names of fields tell. */
const SENDS = /"session":"browser".*(?: -u |\/\/[^/ ]*:[^/ ]*@|(?:pass|pw|token)\w{0,9}=)/i;
/** These ask for a password at the terminal. */
const ASKS = /"(?:line|text)":".*\b(?:sudo|su|ssh|scp|login)\b/;

const hasPasswordField = (saved: string): boolean => saved.includes(PASSWORD_MARK) || SENDS.test(saved);

/** Each is asked of the session's text, which has one entry a line, and all branches. */
const SIGNS = [
  ["twin", (saved: string) => /"twin":"/.test(saved.split("\n", 1).join(""))],
  [
    "passwords",
    (saved: string) =>
      hasPasswordField(saved) ||
      /^\{"at":.*passw/im.test(saved) ||
      (saved.includes('"kind":"text"') && ASKS.test(saved)),
  ],
  ["secrets", (saved: string) => /\bsecrets?\b/i.test(saved)],
  ["files", (saved: string) => saved.includes('"type":"write-file"')],
] as const;

export type Inside = (typeof SIGNS)[number][0];

export const insideOf = (saved: string): readonly Inside[] =>
  SIGNS.filter(([, isThere]) => isThere(saved)).map(([what]) => what);

/** As `openSession`. A class gets the history of what is opened, so its teacher is asked about passwords first. */
export async function openWithConsent(saved: string): Promise<void> {
  const isShared =
    useClasses.getState().offer !== null && hasPasswordField(saved) && !insideOf(saved).includes("twin");
  if (isShared && !window.confirm(keepWords().toClass)) throw new Error(keepWords().notToClass);
  await openSession(saved);
}
