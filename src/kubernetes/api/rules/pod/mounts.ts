/** Validation of a container's volume mounts and block devices. */
import { forbiddenField, invalid, notFoundField, notSupported, required } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Container, Volume } from "../../types";
import { validateDescending } from "./paths";

type Mount = NonNullable<Container["volumeMounts"]>[number];

/** A pod's valid volumes, by name. */
export type Volumes = ReadonlyMap<string, Volume>;

const PROPAGATIONS = ["Bidirectional", "HostToContainer", "None"];
const RECURSIVE = ["Disabled", "Enabled", "IfPossible"];

export function validateMounts(
  container: Container,
  volumes: Volumes,
  of: string,
  errors: FieldError[],
): void {
  const { volumeMounts = [], volumeDevices = [] } = container;
  const field = `${of}.volumeMounts`;
  const paths = new Set<string>();
  for (const [i, mount] of volumeMounts.entries()) {
    const at = `${field}[${i}]`;
    const { subPath = "", subPathExpr = "" } = mount;
    const name = mount.name ?? "";
    const mountPath = mount.mountPath ?? "";
    const wrong = (key: keyof Mount, text: string): void =>
      void errors.push(invalid(`${at}.${key}`, mount[key] ?? "", text));
    if (name === "") errors.push(required(`${at}.name`));
    if (!volumes.has(name)) errors.push(notFoundField(`${at}.name`, name));
    if (mountPath === "") errors.push(required(`${at}.mountPath`));
    if (paths.has(mountPath)) wrong("mountPath", "must be unique");
    paths.add(mountPath);
    if (volumeDevices.some((device) => device.name === name)) {
      wrong("name", "must not already exist in volumeDevices");
    }
    if (volumeDevices.some((device) => device.devicePath === mountPath)) {
      wrong("mountPath", "must not already exist as a path in volumeDevices");
    }
    if (subPath !== "") validateDescending(subPath, `${field}.subPath`, errors);
    if (subPathExpr !== "") {
      if (subPath !== "") wrong("subPathExpr", "subPathExpr and subPath are mutually exclusive");
      validateDescending(subPathExpr, `${field}.subPathExpr`, errors);
    }
    validatePropagation(mount, container, field, errors);
  }
}

/** Upstream reports these errors on the list, without an index. */
function validatePropagation(
  { mountPropagation: propagation, recursiveReadOnly: recursive, readOnly }: Mount,
  { securityContext }: Container,
  of: string,
  errors: FieldError[],
): void {
  if (propagation !== undefined) {
    const field = `${of}.mountPropagation`;
    if (!PROPAGATIONS.includes(propagation)) errors.push(notSupported(field, propagation, PROPAGATIONS));
    if (propagation === "Bidirectional" && securityContext?.privileged !== true) {
      const text = "Bidirectional mount propagation is available only to privileged containers";
      errors.push(forbiddenField(field, text));
    }
  }
  if (recursive === undefined || recursive === "Disabled") return;
  const field = `${of}.recursiveReadOnly`;
  if (!RECURSIVE.includes(recursive)) {
    errors.push(notSupported(field, recursive, RECURSIVE));
    return;
  }
  if (readOnly !== true) errors.push(forbiddenField(field, "may only be specified when readOnly is true"));
  if (propagation !== undefined && propagation !== "None") {
    const text = "may only be specified when mountPropagation is None or not specified";
    errors.push(forbiddenField(field, text));
  }
}

export function validateDevices(
  { volumeMounts = [], volumeDevices = [] }: Container,
  volumes: Volumes,
  of: string,
  errors: FieldError[],
): void {
  const names = new Set<string>();
  const paths = new Set<string>();
  for (const [i, { name = "", devicePath = "" }] of volumeDevices.entries()) {
    const at = `${of}.volumeDevices[${i}]`;
    const wrongName = (text: string): void => void errors.push(invalid(`${at}.name`, name, text));
    const wrongPath = (text: string): void => void errors.push(invalid(`${at}.devicePath`, devicePath, text));
    const volume = volumes.get(name);
    if (name === "") errors.push(required(`${at}.name`));
    if (names.has(name)) wrongName("must be unique");
    if (volume === undefined) errors.push(notFoundField(`${at}.name`, name));
    else if ((volume.persistentVolumeClaim ?? volume.ephemeral) === undefined) {
      wrongName("can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode");
    }
    if (devicePath === "") errors.push(required(`${at}.devicePath`));
    if (paths.has(devicePath)) wrongPath("must be unique");
    if (devicePath.split("/").includes("..")) wrongPath("can not contain backsteps ('..')");
    else paths.add(devicePath);
    if (volumeMounts.some((mount) => mount.name === name)) {
      wrongName("must not already exist in volumeMounts");
    }
    if (volumeMounts.some((mount) => mount.mountPath === devicePath)) {
      wrongPath("must not already exist as a path in volumeMounts");
    }
    if (name !== "") names.add(name);
  }
}
