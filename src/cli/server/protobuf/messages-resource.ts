/**
 * Protobuf messages of the resource group (DRA) in Kubernetes v1.36
 * (staging/src/k8s.io/api/resource/v1/generated.proto). See table.ts for the format.
 */
export const RESOURCE_MESSAGES = `
# resource.v1
AllocatedDeviceStatus: driver, pool, device, conditions meta.v1.Condition[], data RawExtension,
  networkData NetworkDeviceData, shareID
AllocationResult: devices DeviceAllocationResult, 3=nodeSelector core.v1.NodeSelector,
  5=allocationTimestamp Time
CELDeviceSelector: expression
CapacityRequestPolicy: default Quantity, 3=validValues Quantity[], validRange CapacityRequestPolicyRange
CapacityRequestPolicyRange: min Quantity, max Quantity, step Quantity
CapacityRequirements: requests {Quantity}
Counter: value Quantity
CounterSet: name, counters {Counter}
Device: name, attributes {DeviceAttribute}, capacity {DeviceCapacity},
  consumesCounters DeviceCounterConsumption[], nodeName, nodeSelector core.v1.NodeSelector, allNodes bool,
  taints DeviceTaint[], bindsToNode bool, bindingConditions string[], bindingFailureConditions string[],
  allowMultipleAllocations bool, nodeAllocatableResourceMappings {NodeAllocatableResourceMapping}
DeviceAllocationConfiguration: source, requests string[], * DeviceConfiguration
DeviceAllocationResult: results DeviceRequestAllocationResult[], config DeviceAllocationConfiguration[]
DeviceAttribute: 2=int int, bool bool, string, version, ints int[], bools bool[], strings string[],
  versions string[]
DeviceCapacity: value Quantity, requestPolicy CapacityRequestPolicy
DeviceClaim: requests DeviceRequest[], constraints DeviceConstraint[], config DeviceClaimConfiguration[]
DeviceClaimConfiguration: requests string[], * DeviceConfiguration
DeviceClass: metadata meta.v1.ObjectMeta, spec DeviceClassSpec
DeviceClassConfiguration: * DeviceConfiguration
DeviceClassSpec: selectors DeviceSelector[], config DeviceClassConfiguration[], 4=extendedResourceName
DeviceConfiguration: opaque OpaqueDeviceConfiguration
DeviceConstraint: requests string[], matchAttribute, distinctAttribute
DeviceCounterConsumption: counterSet, counters {Counter}
DeviceRequest: name, exactly ExactDeviceRequest, firstAvailable DeviceSubRequest[]
DeviceRequestAllocationResult: request, driver, pool, device, adminAccess bool, tolerations DeviceToleration[],
  bindingConditions string[], bindingFailureConditions string[], shareID, consumedCapacity {Quantity}
DeviceSelector: cel CELDeviceSelector
DeviceSubRequest: name, deviceClassName, selectors DeviceSelector[], allocationMode, count int~,
  tolerations DeviceToleration[], capacity CapacityRequirements
DeviceTaint: key, value, effect, timeAdded Time
DeviceToleration: key, operator, value, effect, tolerationSeconds int
ExactDeviceRequest: deviceClassName, selectors DeviceSelector[], allocationMode, count int~, adminAccess bool,
  tolerations DeviceToleration[], capacity CapacityRequirements
NetworkDeviceData: interfaceName, ips string[], hardwareAddress
NodeAllocatableResourceMapping: capacityKey, allocationMultiplier Quantity
OpaqueDeviceConfiguration: driver, parameters RawExtension
ResourceClaim: metadata meta.v1.ObjectMeta, spec ResourceClaimSpec, status ResourceClaimStatus
ResourceClaimConsumerReference: apiGroup, 3=resource, name, uid
ResourceClaimSpec: devices DeviceClaim
ResourceClaimStatus: allocation AllocationResult, reservedFor ResourceClaimConsumerReference[],
  4=devices AllocatedDeviceStatus[]
ResourceClaimTemplate: metadata meta.v1.ObjectMeta, spec ResourceClaimTemplateSpec
ResourceClaimTemplateSpec: metadata meta.v1.ObjectMeta, spec ResourceClaimSpec
ResourcePool: name, generation int, resourceSliceCount int
ResourceSlice: metadata meta.v1.ObjectMeta, spec ResourceSliceSpec
ResourceSliceSpec: driver, pool ResourcePool, nodeName, nodeSelector core.v1.NodeSelector, allNodes bool,
  devices Device[], perDeviceNodeSelection bool, sharedCounters CounterSet[]
`;
