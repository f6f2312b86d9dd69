/** Argo CD's admin password hash in its Secret. Uses Apache's apr1, because bcrypt is not implemented. */
import { apr1, decodeBase64, encodeBase64 } from "../kit/api";
import { at, textIn } from "../kit/shared";

export const SECRET = "argocd-secret";
const KEY = "admin.password";
const hashOf = (password: string): string => apr1(password, "argocd");

export const hashIn = (secret: unknown): string => decodeBase64(textIn(at(secret, "data"), KEY)) ?? "";

/** The merge patch that sets the password in the Secret. */
export const withPassword = (password: string): object => ({
  data: { [KEY]: encodeBase64(hashOf(password)) },
});

/** Returns the reason why a login is rejected, or undefined if it succeeds. */
export function refusal(secret: unknown, user: string, password: string): string | undefined {
  const hash = hashIn(secret);
  if (hash.startsWith("$2"))
    return `Kubarium has no bcrypt: remove ${KEY} from ${SECRET}, and restart the server`;
  return user === "admin" && hash === hashOf(password) ? undefined : "Invalid username or password";
}
