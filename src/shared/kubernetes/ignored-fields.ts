/**
 * API fields, by type, that real clusters act on and the simulation ignores. Setting one gives a warning, and Help
 * lists them all. A repository check determines which fields must be listed.
 */
import { isRecord } from "../data/record";

type Ancestor = Readonly<Record<string, unknown>>;

/**
 * Returns whether a real cluster would act on this value.
 * @param ancestors the objects that contain the field, outermost first
 */
type HasEffect = (value: unknown, ancestors: readonly Ancestor[]) => boolean;

/** As in Go, a zero or empty value counts as unset. */
const isSet: HasEffect = (value) =>
  Boolean(value) && (typeof value !== "object" || Object.keys(value as object).length > 0);
/** A non-root user has no capabilities to drop. */
const isSetForRoot: HasEffect = (value, ancestors) =>
  isSet(value, ancestors) &&
  !ancestors.some(
    ({ securityContext: of }) => isRecord(of) && (of["runAsNonRoot"] === true || Boolean(of["runAsUser"])),
  );

export const IGNORED_API_FIELDS: Readonly<Record<string, Readonly<Record<string, HasEffect>>>> = {
  // Only chown, network changes and setting the clock check capabilities in the simulation.
  Capabilities: {
    drop: (value, ancestors) =>
      isSetForRoot(value, ancestors) && !/"(?:ALL|CHOWN|NET_ADMIN|SYS_TIME)"/.test(JSON.stringify(value)),
  },
  GRPCAction: { service: isSet },
  PersistentVolumeClaimSpec: { dataSource: isSet, dataSourceRef: isSet, volumeAttributesClassName: isSet },
  PersistentVolumeSpec: { mountOptions: isSet },
  StorageClass: { mountOptions: isSet },
  CSIDriverSpec: { storageCapacity: isSet },
  ServiceSpec: { trafficDistribution: isSet },
  Endpoint: { hints: isSet },
  DeviceClassSpec: { extendedResourceName: isSet },
  DeviceConstraint: { distinctAttribute: isSet },
  ExactDeviceRequest: { adminAccess: isSet },
  Device: { allowMultipleAllocations: isSet, bindingConditions: isSet, consumesCounters: isSet },
  ResourceSliceSpec: { perDeviceNodeSelection: isSet, sharedCounters: isSet },
  LimitedPriorityLevelConfiguration: { borrowingLimitPercent: isSet, lendablePercent: isSet },
  ExemptPriorityLevelConfiguration: { lendablePercent: isSet, nominalConcurrencyShares: isSet },
};

/** The names that Help lists, the same in every language. */
export const IGNORED_API_FIELD_NAMES: readonly string[] = Object.entries(IGNORED_API_FIELDS).flatMap(
  ([type, fields]) => Object.keys(fields).map((field) => `${type}.${field}`),
);
