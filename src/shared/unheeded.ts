/**
 * API fields, by type, that real clusters act on and the simulation ignores. Setting one gives a warning, and Help
 * lists them all. A repository check determines which fields must be listed.
 */
import { isRecord } from "./record";

type Holder = Readonly<Record<string, unknown>>;

/**
 * Returns whether a real cluster would act on this value.
 * @param ancestors the objects that contain the field, outermost first
 */
type Matters = (value: unknown, holders: readonly Holder[]) => boolean;

/** As in Go, a zero or empty value counts as unset. */
const set: Matters = (value) =>
  Boolean(value) && (typeof value !== "object" || Object.keys(value as object).length > 0);
/** A non-root user has no capabilities to drop. */
const setForRoot: Matters = (value, holders) =>
  set(value, holders) &&
  !holders.some(
    ({ securityContext: of }) => isRecord(of) && (of["runAsNonRoot"] === true || Boolean(of["runAsUser"])),
  );

export const UNHEEDED: Readonly<Record<string, Readonly<Record<string, Matters>>>> = {
  // Only chown, network changes and setting the clock check capabilities in the simulation.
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

/** The names that Help lists, the same in every language. */
export const UNHEEDED_NAMES: readonly string[] = Object.entries(UNHEEDED).flatMap(([type, fields]) =>
  Object.keys(fields).map((field) => `${type}.${field}`),
);
