/** Programs that create Secrets needed by other pods or by users. Most of their other behavior is not modeled. */
import { encodeBase64, issue, makeAuthority, NO_NAMES, secrets as SECRETS } from "./api";
import { isAlreadyExists } from "./client";
import { imageRunning } from "./controller-image";
import type { Entry } from "./entry";
import type { Task } from "./kernel";
import { podClient } from "./pod-client";
import type { Call, Executable } from "./runtime";
import { standIn } from "./stand-in";

type Data = Readonly<Record<string, string>>;

interface Maker {
  readonly names: string;
  /** The names and data of the Secrets to create, keyed by a substring of the command line. */
  readonly makes: Readonly<Record<string, Readonly<Record<string, (call: Call) => Data>>>>;
  /** The program to run afterwards. Defaults to a stand-in. */
  readonly program?: Executable;
}

const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

export const password =
  (key: string) =>
  ({ process }: Call): Data => {
    const rng = process.kernel.rng("passwords");
    return { [key]: Array.from({ length: 16 }, () => LETTERS[rng.below(LETTERS.length)]).join("") };
  };

/** Generates a certificate and its CA for a name in the pod's namespace. */
export const certificate =
  (name: string) =>
  ({ context }: Call): Data => {
    const authority = makeAuthority(`Project ${name}`);
    const dns = [name, `${name}.${context.sandbox.namespace}.svc.cluster.local`];
    const pair = issue(authority, [["CN", name]], ["server auth", "client auth"], { ...NO_NAMES, dns });
    return { "ca.crt": authority.certificate, "tls.crt": pair.certificate, "tls.key": pair.key };
  };

const maker = ({ makes, program = standIn }: Maker): Executable =>
  function* run(call) {
    if (call.context.isMain) {
      const line = call.words.join(" ");
      for (const [part, wanted] of Object.entries(makes)) {
        if (!line.includes(part)) continue;
        for (const [name, dataOf] of Object.entries(wanted)) if (!(yield* make(call, name, dataOf))) return 1;
      }
    }
    return yield* program(call);
  };

/** Creates a missing Secret using the pod's ServiceAccount. @returns whether it now exists */
function* make(call: Call, name: string, dataOf: (call: Call) => Data): Task<boolean> {
  const { namespace } = call.context.sandbox;
  const client = podClient(call, call.words[0] ?? "");
  if (client === undefined) return true;
  const data = Object.fromEntries(
    Object.entries(dataOf(call)).map(([key, value]) => [key, encodeBase64(value)]),
  );
  const body = { apiVersion: "v1", kind: "Secret", metadata: { name, namespace }, type: "Opaque", data };
  const made = yield* client.create(SECRETS, namespace, body);
  if (made.ok || isAlreadyExists(made.error)) return true;
  call.err(`secret "${name}": ${made.error.message}\n`);
  return false;
}

/** An image that creates its Secrets at startup. */
export const withSecrets = (given: Maker): Entry => ({
  ...imageRunning(given.names, 100, maker(given)),
  more: ["helm", "kubectl"],
  tags: "*",
});
