/**
 * Decides whether an exited container restarts, from its rules, its own policy, then its pod's
 * (`pkg/api/v1/pod/util.go`).
 */
import type { Container, PodSpec } from "../types";

/** The restart rule action that restarts all of a pod's containers. */
export const RESTART_ALL = "RestartAllContainers";

/** The action of the first rule that matches the exit code, if any. */
export function restartAction({ restartPolicyRules }: Container, exitCode: number): string | undefined {
  return restartPolicyRules?.find(({ exitCodes }) => {
    const listed = exitCodes?.values?.includes(exitCode) === true;
    return exitCodes !== undefined && listed === (exitCodes.operator === "In");
  })?.action;
}

/** Whether a container restarts after exiting with this code. */
export function restartsAfter(
  container: Container,
  { restartPolicy }: Pick<PodSpec, "restartPolicy">,
  exitCode: number,
): boolean {
  if (restartAction(container, exitCode) !== undefined) return true;
  const policy = container.restartPolicy ?? restartPolicy ?? "Always";
  return policy === "Always" || (policy === "OnFailure" && exitCode !== 0);
}

/** Whether any regular container in the pod can restart. */
export function canRestart({ containers, restartPolicy }: PodSpec): boolean {
  return containers.some((container: Container) => {
    const byRule = container.restartPolicyRules?.some(({ action }) => action === "Restart") === true;
    return byRule || (container.restartPolicy ?? restartPolicy) !== "Never";
  });
}

/** Init and regular containers, excluding ephemeral ones. */
export function ownContainers({ containers, initContainers = [] }: PodSpec): readonly Container[] {
  return [...initContainers, ...containers];
}

/** Whether any container has a RestartAllContainers rule. */
export function couldRestartAll({ containers, initContainers }: PodSpec): boolean {
  const hasRule = ({ restartPolicyRules }: Container): boolean =>
    restartPolicyRules?.some(({ action }) => action === RESTART_ALL) === true;
  return containers.some(hasRule) || initContainers?.some(hasRule) === true;
}
