import { resolvePath } from "../../../shared/text/path";
import type { Container } from "../../../kubernetes/api/types";
import type { InputUsage } from "../../../cluster/input-usage";

/** Names in `$(NAME)` references, which the kubelet expands. */
const referencesIn = (text: string): readonly string[] => text.match(/(?<=\$\()[\w.-]+(?=\))/g) ?? [];

/** The container without the variables and mounts that its run did not read. */
export function withUsedInputs(container: Container, usage: InputUsage): Container {
  if (usage.mayReadAnything) return container;
  const { command = [], args = [], env = [], envFrom = [], volumeMounts = [] } = container;
  const mounts = volumeMounts.filter(({ mountPath }) =>
    [...usage.paths].some((path) => `${path}/`.startsWith(`${resolvePath("/", mountPath)}/`)),
  );
  if (usage.readsAllVariables) return { ...container, volumeMounts: mounts };
  // An undeclared lowercase name, as in `$(date)`, is a command substitution.
  const references = [...command, ...args]
    .flatMap(referencesIn)
    .filter((name) => name !== name.toLowerCase() || env.some((one) => one.name === name));
  const used = new Set([...usage.variables, ...references]);
  for (const { name, value = "" } of env.toReversed())
    if (used.has(name)) for (const reference of referencesIn(value)) used.add(reference);
  const undeclared = [...used].filter((name) => !env.some((one) => one.name === name));
  return {
    ...container,
    volumeMounts: mounts,
    env: env.filter(({ name }) => used.has(name)),
    envFrom: envFrom.filter(({ prefix = "" }) => undeclared.some((name) => name.startsWith(prefix))),
  };
}
