/**
 * Fields that real clusters act on and this one does not, by the type that has them. Whoever sets one is warned, and
 * Help lists them all. `house/unheeded.test.ts` says which fields have to be here.
 */
import { isRecord } from "./record";

type Holder = Readonly<Record<string, unknown>>;

/**
 * Would a real cluster do anything about this value?
 * @param holders the objects that the field is in, from the outermost on
 */
type Matters = (value: unknown, holders: readonly Holder[]) => boolean;

/** As Go has it: what is zero or empty is not set. */
const set: Matters = (value) =>
  Boolean(value) && (typeof value !== "object" || Object.keys(value as object).length > 0);
/** Who is not root has no rights that could be taken away. */
const setForRoot: Matters = (value, holders) =>
  set(value, holders) &&
  !holders.some(
    ({ securityContext: of }) => isRecord(of) && (of["runAsNonRoot"] === true || Boolean(of["runAsUser"])),
  );

export const UNHEEDED: Readonly<Record<string, Readonly<Record<string, Matters>>>> = {
  // Of what root may do, giving files away, changing the network and setting the clock depend on capabilities.
  Capabilities: {
    drop: (value, holders) =>
      setForRoot(value, holders) &&
      !/"(?:ALL|(?:CAP_)?(?:CHOWN|NET_ADMIN|SYS_TIME))"/.test(JSON.stringify(value)),
  },
  GRPCAction: { service: set },
  PersistentVolumeClaimSpec: { dataSource: set, dataSourceRef: set, volumeAttributesClassName: set },
  PersistentVolumeSpec: { mountOptions: set },
  StorageClass: { mountOptions: set },
  CSIDriverSpec: { storageCapacity: set },
  ServiceSpec: { healthCheckNodePort: set, trafficDistribution: set },
  Endpoint: { hints: set },
  DeviceClassSpec: { extendedResourceName: set },
  DeviceConstraint: { distinctAttribute: set },
  ExactDeviceRequest: { adminAccess: set },
  Device: { allowMultipleAllocations: set, bindingConditions: set, consumesCounters: set },
  ResourceSliceSpec: { perDeviceNodeSelection: set, sharedCounters: set },
  LimitedPriorityLevelConfiguration: { borrowingLimitPercent: set, lendablePercent: set },
  ExemptPriorityLevelConfiguration: { lendablePercent: set, nominalConcurrencyShares: set },
};

/** As Help names them, in every language. */
export const UNHEEDED_NAMES: readonly string[] = Object.entries(UNHEEDED).flatMap(([type, fields]) =>
  Object.keys(fields).map((field) => `${type}.${field}`),
);
