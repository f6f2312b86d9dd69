/** Validation of pod and container security contexts (`ValidateSecurityContext` and related functions). */
import { duplicate, invalid, notSupported, required, tooLong } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Container, PodSpec } from "../../types";
import { validateDescending } from "./paths";

type OfContainer = NonNullable<Container["securityContext"]>;
type OfPod = NonNullable<PodSpec["securityContext"]>;

const MAX_ID = 2_147_483_647;
const PROFILE_TYPES = ["Localhost", "RuntimeDefault", "Unconfined"];
const PROFILE_MAX = 4095;
const SYSCTL_MAX = 253;
const SYSCTL = String.raw`^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$`;
/** Sysctls scoped to the network namespace and to the IPC namespace. */
const NETWORK_SYSCTL = /^net[./]/;
const IPC_SYSCTL = /^(kernel[./](shm|msg|sem)|fs[./]mqueue[./])/;

export function validatePodSecurity(spec: PodSpec, of: string, errors: FieldError[]): void {
  const field = `${of}.securityContext`;
  const { securityContext: context = {}, hostPID, shareProcessNamespace } = spec;
  const { fsGroup, runAsUser, runAsGroup, supplementalGroups = [] } = context;
  validateIds({ fsGroup, runAsUser, runAsGroup }, field, errors);
  for (const [i, group] of supplementalGroups.entries()) {
    validateIds({ [`supplementalGroups[${i}]`]: group }, field, errors);
  }
  if (shareProcessNamespace === true && hostPID === true) {
    const text = "ShareProcessNamespace and HostPID cannot both be enabled";
    errors.push(invalid(`${field}.shareProcessNamespace`, true, text));
  }
  validateSysctls(spec, `${field}.sysctls`, errors);
  oneOfIfSet(context, "fsGroupChangePolicy", ["Always", "OnRootMismatch"], field, errors);
  validateSeccomp(context.seccompProfile, `${field}.seccompProfile`, errors);
  validateAppArmor(context.appArmorProfile, `${field}.appArmorProfile`, errors);
  oneOfIfSet(context, "supplementalGroupsPolicy", ["Merge", "Strict"], field, errors);
  oneOfIfSet(context, "seLinuxChangePolicy", ["MountOption", "Recursive"], field, errors);
}

function oneOfIfSet(
  context: object,
  key: string,
  supported: readonly string[],
  field: string,
  errors: FieldError[],
): void {
  const value = new Map<string, unknown>(Object.entries(context)).get(key);
  if (typeof value !== "string" || supported.includes(value)) return;
  errors.push(notSupported(`${field}.${key}`, value, supported));
}

function validateSysctls(
  { securityContext, hostNetwork, hostIPC }: PodSpec,
  field: string,
  errors: FieldError[],
): void {
  const seen = new Set<string>();
  for (const [i, { name = "" }] of (securityContext?.sysctls ?? []).entries()) {
    const at = `${field}[${i}].name`;
    if (name === "") errors.push(required(at));
    else if (name.length > SYSCTL_MAX || !new RegExp(SYSCTL).test(name)) {
      const text = `must have at most ${SYSCTL_MAX} characters and match regex ${SYSCTL}`;
      errors.push(invalid(at, name, text));
    } else if (seen.has(name)) errors.push(duplicate(at, name));
    if (hostNetwork === true && NETWORK_SYSCTL.test(name)) {
      errors.push(invalid(at, name, "may not be specified when 'hostNetwork' is true"));
    } else if (hostIPC === true && IPC_SYSCTL.test(name)) {
      errors.push(invalid(at, name, "may not be specified when 'hostIPC' is true"));
    }
    seen.add(name);
  }
}

export function validateContainerSecurity(
  context: OfContainer,
  hostUsers: boolean,
  field: string,
  errors: FieldError[],
): void {
  const { runAsUser, runAsGroup, procMount, privileged, allowPrivilegeEscalation, capabilities } = context;
  validateIds({ runAsUser, runAsGroup }, field, errors);
  oneOfIfSet(context, "procMount", ["Default", "Unmasked"], field, errors);
  if (procMount === "Unmasked" && hostUsers) {
    errors.push(invalid(`${field}.procMount`, procMount, "`hostUsers` must be false to use `Unmasked`"));
  }
  validateSeccomp(context.seccompProfile, `${field}.seccompProfile`, errors);
  if (allowPrivilegeEscalation === false) {
    const but = "cannot set `allowPrivilegeEscalation` to false and";
    if (privileged === true) errors.push(invalid(field, inGo(context), `${but} \`privileged\` to true`));
    if (capabilities?.add?.includes("CAP_SYS_ADMIN") === true) {
      errors.push(invalid(field, inGo(context), `${but} \`capabilities.Add\` CAP_SYS_ADMIN`));
    }
  }
  validateAppArmor(context.appArmorProfile, `${field}.appArmorProfile`, errors);
}

function validateIds(
  ids: Readonly<Record<string, number | undefined>>,
  field: string,
  errors: FieldError[],
): void {
  for (const [name, id] of Object.entries(ids)) {
    if (id === undefined || (id >= 0 && id <= MAX_ID)) continue;
    errors.push(invalid(`${field}.${name}`, id, `must be between 0 and ${MAX_ID}, inclusive`));
  }
}

function validateSeccomp(profile: OfPod["seccompProfile"], field: string, errors: FieldError[]): void {
  if (profile === undefined) return;
  const { type, localhostProfile: local } = profile;
  const at = `${field}.localhostProfile`;
  if (!type) errors.push(required(`${field}.type`, "type is required when seccompProfile is set"));
  else if (!PROFILE_TYPES.includes(type)) errors.push(notSupported(`${field}.type`, type, PROFILE_TYPES));
  if (type === "Localhost") {
    if (local === undefined) errors.push(required(at, "must be set when seccomp type is Localhost"));
    else validateDescending(local, at, errors);
  } else if (local !== undefined) {
    // Print the value as the internal Go type.
    const whole = { Type: type, LocalhostProfile: local };
    errors.push(invalid(at, whole, "can only be set when seccomp type is Localhost"));
  }
}

function validateAppArmor(profile: OfPod["appArmorProfile"], field: string, errors: FieldError[]): void {
  if (profile === undefined) return;
  const { type, localhostProfile: local } = profile;
  const at = `${field}.localhostProfile`;
  if (!type) errors.push(required(`${field}.type`, "type is required when appArmorProfile is set"));
  else if (!PROFILE_TYPES.includes(type)) errors.push(notSupported(`${field}.type`, type, PROFILE_TYPES));
  else if (type !== "Localhost") {
    if (local !== undefined) {
      errors.push(invalid(at, local, "can only be set when AppArmor type is Localhost"));
    }
  } else {
    if (local !== undefined && local !== local.trim()) {
      errors.push(invalid(at, local, "must not be padded with whitespace"));
    } else if (!local) errors.push(required(at, "must be set when AppArmor type is Localhost"));
    if ((local ?? "").length > PROFILE_MAX) errors.push(tooLong(at, PROFILE_MAX));
  }
}

/** The fields of the internal SecurityContext type, as printed in errors. */
const MEMBERS = [
  ...["Capabilities", "Privileged", "SELinuxOptions", "WindowsOptions", "RunAsUser", "RunAsGroup"],
  ...["RunAsNonRoot", "ReadOnlyRootFilesystem", "AllowPrivilegeEscalation", "ProcMount", "SeccompProfile"],
  "AppArmorProfile",
];

function inGo(context: OfContainer): unknown {
  const fields = context as Readonly<Record<string, unknown>>;
  const { add = null, drop = null } = context.capabilities ?? {};
  return Object.fromEntries(
    MEMBERS.map((name) => {
      const key = name === "SELinuxOptions" ? "seLinuxOptions" : name.charAt(0).toLowerCase() + name.slice(1);
      const value =
        name === "Capabilities" && fields[key] !== undefined ? { Add: add, Drop: drop } : fields[key];
      return [name, value ?? null];
    }),
  );
}
