/** Validation of volume sources, by type. */
import { forbiddenField, invalid, notSupported, required } from "../../field-error";
import type { FieldError } from "../../field-error";
import { parseQuantity, quantityProblem } from "../../notation/quantity";
import type { Volume } from "../../types";
import { isDns1123Label, isDns1123Subdomain } from "../../validation/names";
import { oneOf } from "../../validation/ports";
import { validateDriverName } from "../storage";
import { validateClaimTemplate } from "./claim-template";
import { validateDescending, validateMode, validateNoBacksteps } from "./paths";
import { validateProjected } from "./projected";
import { validateFieldFile, validateItems } from "./volume-items";

/** Volume sources in upstream's validation order, with their required fields. */
const REQUIRED = {
  emptyDir: [],
  hostPath: ["path"],
  gitRepo: ["repository"],
  gcePersistentDisk: ["pdName"],
  awsElasticBlockStore: ["volumeID"],
  secret: ["secretName"],
  nfs: ["server", "path"],
  iscsi: ["targetPortal", "iqn"],
  glusterfs: ["endpoints", "path"],
  flocker: [],
  persistentVolumeClaim: ["claimName"],
  rbd: ["monitors", "image"],
  cinder: ["volumeID"],
  cephfs: ["monitors"],
  quobyte: [],
  downwardAPI: [],
  fc: [],
  flexVolume: ["driver"],
  configMap: ["name"],
  azureFile: ["secretName", "shareName"],
  vsphereVolume: ["volumePath"],
  photonPersistentDisk: ["pdID"],
  portworxVolume: ["volumeID"],
  azureDisk: ["diskName", "diskURI"],
  storageos: [],
  projected: [],
  scaleIO: ["gateway", "system", "volumeName"],
  csi: [],
  ephemeral: ["volumeClaimTemplate"],
  image: ["reference"],
} as const;

type Kind = keyof typeof REQUIRED;
export const KINDS = Object.keys(REQUIRED) as readonly Kind[]; // The literal has exactly these keys.

const HOST_PATHS = [
  ...["", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File", "FileOrCreate"],
  "Socket",
];
const PULL_POLICIES = ["Always", "IfNotPresent", "Never"];
const LUN_MAX = 255;
const ISCSI_MAX = 64;
const ISCSI_NAMES: ReadonlyMap<string, RegExp> = new Map([
  ["iqn", /iqn\.\d{4}-\d{2}\.[a-zA-Z0-9.-]+:[^,;*&$|\s]+$/],
  ["eui", /^eui.[a-zA-Z0-9]{16}$/],
  ["naa", /^naa.[a-zA-Z0-9]{32}$/],
]);
const TENANT_MAX = 64;
/** The prefixes and formats of Azure disk URIs. */
const DISKS = [
  ["/subscriptions/", "{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"],
  ["https://", "{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"],
] as const;

export function validateSource(kind: Kind, volume: Volume, at: string, errors: FieldError[]): void {
  const source: Readonly<Record<string, unknown>> = { ...volume[kind] };
  // Upstream reports this source under its legacy name.
  const field = kind === "gcePersistentDisk" ? at.replace(/gcePersistentDisk$/, "persistentDisk") : at;
  for (const key of REQUIRED[kind]) {
    const value = source[key];
    if (!value || (Array.isArray(value) && value.length === 0)) errors.push(required(`${field}.${key}`));
  }
  const { partition } = source;
  if (typeof partition === "number" && (partition < 0 || partition > LUN_MAX)) {
    errors.push(invalid(`${field}.partition`, partition, `must be between 1 and ${LUN_MAX}, inclusive`));
  }
  MORE[kind]?.(volume, field, errors);
}

type Check = (volume: Volume, field: string, errors: FieldError[]) => void;

const MORE: Readonly<Partial<Record<Kind, Check>>> = {
  emptyDir({ emptyDir }, field, errors) {
    const limit = emptyDir?.sizeLimit;
    if (limit === undefined || (quantityProblem(limit) === undefined && parseQuantity(limit).nano >= 0n))
      return;
    errors.push(forbiddenField(`${field}.sizeLimit`, "SizeLimit field must be a valid resource quantity"));
  },
  hostPath({ hostPath }, field, errors) {
    if (!hostPath?.path) return;
    validateNoBacksteps(hostPath.path, `${field}.path`, errors);
    const { type = "" } = hostPath;
    if (!HOST_PATHS.includes(type)) errors.push(notSupported(`${field}.type`, type, HOST_PATHS));
  },
  gitRepo({ gitRepo }, field, errors) {
    validateDescending(gitRepo?.directory ?? "", `${field}.directory`, errors);
  },
  nfs({ nfs }, field, errors) {
    const path = nfs?.path ?? "";
    if (!path.startsWith("/")) errors.push(invalid(`${field}.path`, path, "must be an absolute path"));
  },
  secret({ secret }, field, errors) {
    validateMode(secret?.defaultMode, `${field}.defaultMode`, errors);
    validateItems(secret?.items, `${field}.items`, errors);
  },
  configMap({ configMap }, field, errors) {
    validateMode(configMap?.defaultMode, `${field}.defaultMode`, errors);
    validateItems(configMap?.items, `${field}.items`, errors);
  },
  downwardAPI({ downwardAPI }, field, errors) {
    validateMode(downwardAPI?.defaultMode, `${field}.defaultMode`, errors);
    for (const file of downwardAPI?.items ?? []) validateFieldFile(file, field, errors);
  },
  projected({ projected }, field, errors) {
    validateMode(projected?.defaultMode, `${field}.defaultMode`, errors);
    validateProjected(projected?.sources ?? [], field, errors);
  },
  csi({ csi }, field, errors) {
    const { driver = "", nodePublishSecretRef: secret } = csi ?? {};
    errors.push(...validateDriverName(driver, `${field}.driver`));
    if (secret === undefined) return;
    const { name = "" } = secret;
    if (name === "") errors.push(required(`${field}.nodePublishSecretRef.name`));
    else
      for (const text of isDns1123Subdomain(name, false)) errors.push(invalid(`${field}.name`, name, text));
  },
  ephemeral({ ephemeral }, field, errors) {
    const template = ephemeral?.volumeClaimTemplate;
    if (template !== undefined) validateClaimTemplate(template, `${field}.volumeClaimTemplate`, errors);
  },
  image({ image }, field, errors) {
    if (image?.pullPolicy !== undefined) {
      oneOf(image.pullPolicy, PULL_POLICIES, `${field}.pullPolicy`, errors);
    }
  },
  iscsi({ name, iscsi }, field, errors) {
    const { iqn = "", lun = 0, chapAuthDiscovery, chapAuthSession, secretRef } = iscsi ?? {};
    const { initiatorName, targetPortal = "" } = iscsi ?? {};
    for (const [key, value] of Object.entries({ iqn, initiatorname: initiatorName ?? "" })) {
      if (value === "") continue;
      const shape = ISCSI_NAMES.get(value.slice(0, 3));
      const how = shape === undefined ? " starting with iqn, eui, or naa" : "";
      if (shape?.test(value) !== true) {
        errors.push(invalid(`${field}.${key}`, value, `must be valid format${how}`));
      }
    }
    if (initiatorName !== undefined && `${name}:${targetPortal}`.length > ISCSI_MAX) {
      const text =
        "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is " +
        "specified.";
      errors.push(invalid(field.replace(/iscsi$/, "name"), name, text));
    }
    validateLun(lun, field, errors);
    if ((chapAuthDiscovery === true || chapAuthSession === true) && secretRef === undefined) {
      errors.push(required(`${field}.secretRef`));
    }
  },
  flocker({ flocker }, field, errors) {
    const { datasetName = "", datasetUUID = "" } = flocker ?? {};
    if (datasetName + datasetUUID === "") {
      errors.push(required(field, "one of datasetName and datasetUUID is required"));
    } else if (datasetName !== "" && datasetUUID !== "") {
      const text = "datasetName and datasetUUID can not be specified simultaneously";
      errors.push(invalid(field, "resource", text));
    }
    if (datasetName.includes("/")) {
      errors.push(invalid(`${field}.datasetName`, datasetName, "must not contain '/'"));
    }
  },
  quobyte({ quobyte }, field, errors) {
    const { registry = "", tenant = "", volume } = quobyte ?? {};
    const pairs = "must be a host:port pair or multiple pairs separated by commas";
    if (registry === "") errors.push(required(`${field}.registry`, pairs));
    else if (tenant.length > TENANT_MAX) {
      const text = `must be a UUID and may not exceed a length of ${TENANT_MAX} characters`;
      errors.push(required(`${field}.tenant`, text));
    } else if (registry.split(",").some((pair) => !/^(\[[^[\]]*\]|[^:[\]]*):[^:[\]]*$/.test(pair))) {
      errors.push(invalid(`${field}.registry`, registry, pairs));
    }
    if (!volume) errors.push(required(`${field}.volume`));
  },
  flexVolume({ flexVolume }, field, errors) {
    for (const key in flexVolume?.options) {
      if (!/(^|\.)(kubernetes|k8s)\.io(\/|$)/i.test(key)) continue;
      const text = "kubernetes.io and k8s.io namespaces are reserved";
      errors.push(invalid(`${field}.options[${key}]`, key, text));
    }
  },
  cinder({ cinder }, field, errors) {
    validateSecret(cinder?.secretRef, `${field}.secretRef`, errors);
  },
  azureDisk({ azureDisk }, field, errors) {
    const { cachingMode, kind, diskURI = "" } = azureDisk ?? {};
    for (const [key, value, known] of [
      ["cachingMode", cachingMode, ["None", "ReadOnly", "ReadWrite"]],
      ["kind", kind, ["Dedicated", "Managed", "Shared"]],
    ] as const) {
      if (value !== undefined) oneOf(value, known, `${field}.${key}`, errors);
    }
    const [begin, whole] = DISKS[kind === "Managed" ? 0 : 1];
    if (kind === undefined || diskURI.startsWith(begin)) return;
    errors.push(notSupported(`${field}.diskURI`, diskURI, [begin + whole]));
  },
  storageos({ storageos }, field, errors) {
    const { volumeName = "", volumeNamespace = "", secretRef } = storageos ?? {};
    if (volumeName === "") errors.push(required(`${field}.volumeName`));
    for (const [key, value] of Object.entries({ volumeName, volumeNamespace })) {
      for (const text of value === "" ? [] : isDns1123Label(value, false)) {
        errors.push(invalid(`${field}.${key}`, value, text));
      }
    }
    validateSecret(secretRef, `${field}.secretRef`, errors);
  },
  fc({ fc }, field, errors) {
    const { targetWWNs = [], wwids = [], lun } = fc ?? {};
    const at = `${field}.targetWWNs`;
    if (targetWWNs.length + wwids.length === 0) {
      errors.push(required(at, "must specify either targetWWNs or wwids, but not both"));
    } else if (targetWWNs.length > 0 && wwids.length > 0) {
      errors.push(invalid(at, targetWWNs, "targetWWNs and wwids can not be specified simultaneously"));
    }
    if (targetWWNs.length === 0) return;
    if (lun === undefined)
      errors.push(required(`${field}.lun`, "lun is required if targetWWNs is specified"));
    else validateLun(lun, field, errors);
  },
};

function validateSecret(secret: { name?: string } | undefined, field: string, errors: FieldError[]): void {
  if (secret !== undefined && !secret.name) errors.push(required(`${field}.name`));
}

function validateLun(lun: number, field: string, errors: FieldError[]): void {
  if (lun >= 0 && lun <= LUN_MAX) return;
  errors.push(invalid(`${field}.lun`, lun, `must be between 0 and ${LUN_MAX}, inclusive`));
}
