/** Gives a device its role for a key, or for the class's code. */
import type { ServerRequest } from "srvx";
import { CLASS_CODE_HEADER, CLASS_KEY_HEADER, type Role } from "../../../shared/contracts/class-offer";
import { constantTimeEqual, secret } from "../guard";
import { GuessLimiter } from "./limits";
import type { StudentKey } from "./student-key";

const digitsOf = (code: string): string => code.replaceAll(/\D/g, "");

export class Admission {
  readonly keys: Readonly<Record<Role, string>>;
  readonly code: string;
  readonly #isProxied: boolean;
  readonly #guesses = new GuessLimiter();

  /** @param isProxied whether all clients connect through one proxy or tunnel */
  constructor({ key, code }: StudentKey, isProxied: boolean) {
    this.keys = { student: key, console: secret(), teacher: secret() };
    this.code = code;
    this.#isProxied = isProxied;
  }

  /** A key's role on the class port, where the teacher's is not valid. Keys are too long to guess, so have no limit. */
  roleOfKey(key: string): Role | undefined {
    return (["student", "console"] as const).find((role) => constantTimeEqual(key, this.keys[role]));
  }

  roleOfRequest({ headers, ip = "" }: ServerRequest): Role | "limited" | undefined {
    const code = headers.get(CLASS_CODE_HEADER);
    if (code === null) return this.roleOfKey(headers.get(CLASS_KEY_HEADER) ?? "");
    // A proxy appends its client's address. The earlier ones are the client's own claim.
    const address = (this.#isProxied && headers.get("x-forwarded-for")?.split(",").at(-1)?.trim()) || ip;
    if (!this.#guesses.allows(address)) return "limited";
    if (constantTimeEqual(digitsOf(code), digitsOf(this.code))) return "student";
    this.#guesses.countWrong(address);
    return undefined;
  }
}
