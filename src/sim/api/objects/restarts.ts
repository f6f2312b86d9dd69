/**
 * Decides whether an exited container restarts, from its rules, its own policy, then its pod's
 * (`pkg/api/v1/pod/util.go`).
 */
import type { Container, PodSpec } from "../types";

/** Ends of a container for which its rules have this to be done. */
export const RESTART_ALL = "RestartAllContainers";

/** The action of the first rule that matches the exit code, if any. */
export function restartAction({ restartPolicyRules }: Container, exitCode: number): string | undefined {
  return restartPolicyRules?.find(({ exitCodes }) => {
    const listed = exitCodes?.values?.includes(exitCode) === true;
    return exitCodes !== undefined && listed === (exitCodes.operator === "In");
  })?.action;
}

/** Is a container started again after it has ended with this code? */
export function restartsAfter(
  container: Container,
  { restartPolicy }: Pick<PodSpec, "restartPolicy">,
  exitCode: number,
): boolean {
  if (restartAction(container, exitCode) !== undefined) return true;
  const policy = container.restartPolicy ?? restartPolicy ?? "Always";
  return policy === "Always" || (policy === "OnFailure" && exitCode !== 0);
}

/** Is there any way in which a container of this pod is started again? */
export function canRestart({ containers, restartPolicy }: PodSpec): boolean {
  return containers.some((container: Container) => {
    const byRule = container.restartPolicyRules?.some(({ action }) => action === "Restart") === true;
    return byRule || (container.restartPolicy ?? restartPolicy) !== "Never";
  });
}

/** All containers that a pod runs by itself. */
export function ownContainers({ containers, initContainers = [] }: PodSpec): readonly Container[] {
  return [...initContainers, ...containers];
}

/** Has a pod a rule by which the end of one container restarts them all? */
export function couldRestartAll({ containers, initContainers }: PodSpec): boolean {
  const hasRule = ({ restartPolicyRules }: Container): boolean =>
    restartPolicyRules?.some(({ action }) => action === RESTART_ALL) === true;
  return containers.some(hasRule) || initContainers?.some(hasRule) === true;
}
