import { expect, it } from "vitest";
import { container, create, definitionOf, pod } from "../../../../testing/harness/kinds";
import { errorText } from "../../field-error";
import type { ApiObject } from "../../types";

const ended = (exitCode: number): object => ({ name: "c", state: { terminated: { exitCode } } });
const RUNS = { name: "c", state: { running: {} } };
const onCode = (action: string): object => ({ action, exitCodes: { operator: "In", values: [3] } });

function statusErrors(next: object, before: object = {}, spec: object = {}): string[] {
  const made = create(pod(spec));
  const prev = { ...made, status: before };
  return definitionOf(made)
    .validateStatusUpdate({ ...made, status: next } as ApiObject, prev)
    .map(errorText);
}

const again = (exitCode: number, spec: object, own: object = {}): string[] =>
  statusErrors(
    { containerStatuses: [RUNS] },
    { containerStatuses: [ended(exitCode)] },
    { ...spec, containers: [{ ...container, ...own }] },
  );

it("allows a terminated container to restart if its policy permits", () => {
  const never = { restartPolicy: "Never" };
  expect(again(0, {})).toEqual([]);
  expect(again(1, { restartPolicy: "OnFailure" })).toEqual([]);
  expect(again(1, never, { restartPolicy: "OnFailure" })).toEqual([]);
  expect(again(3, never, { ...never, restartPolicyRules: [onCode("Restart")] })).toEqual([]);
  expect(again(0, never, { ...never, restartPolicyRules: [onCode("RestartAllContainers")] })).toEqual([]);
  const refused = [
    "status.containerStatuses[0].state: Forbidden: may not be transitioned to non-terminated state",
  ];
  expect(again(0, { restartPolicy: "OnFailure" })).toEqual(refused);
  expect(again(1, never, { ...never, restartPolicyRules: [onCode("Restart")] })).toEqual(refused);
});

it.each<[object, object, ...string[]]>([
  [
    { conditions: [{ type: "a b", status: "True" }] },
    {},
    'status.conditions[0].Type: Invalid value: "a b": name part must',
  ],
  [
    { observedGeneration: -1, conditions: [{ type: "A", status: "True", observedGeneration: -2 }] },
    {},
    "status.observedGeneration: Invalid value: -1: must be a non-negative integer",
    "status.conditions[0].observedGeneration: Invalid value: -2: must be a non-negative integer",
  ],
  [
    { nominatedNodeName: "n" },
    { nodeName: "n" },
    "status.nominatedNodeName: Forbidden: may not be set on pods that are",
  ],
  [
    { podIPs: [{ ip: "10.0.0.1" }, { ip: "10.0.0.2" }] },
    {},
    'status.podIPs: Invalid value: [{"ip":"10.0.0.1"},{"ip":"10.0.0.2"}]: may',
  ],
  [
    { hostIP: "10.0.0.1", hostIPs: [{ ip: "10.0.0.01" }] },
    {},
    'status.hostIPs[0].ip: Invalid value: "10.0.0.01": must be equal',
    'status.hostIPs[0]: Invalid value: "10.0.0.01": must not have leading 0s',
  ],
  [
    { resourceClaimStatuses: [{ name: "gpu", resourceClaimName: "$" }, { name: "gpu" }, { name: "tpu" }] },
    { resourceClaims: [{ name: "gpu", resourceClaimName: "x" }] },
    'status.resourceClaimStatuses[0].name: Invalid value: "$": a lowercase RFC 1123 subdomain must',
    'status.resourceClaimStatuses[1].name: Duplicate value: "gpu"',
    'status.resourceClaimStatuses[2].name: Invalid value: "tpu": must match the name of an entry in `spec.resource',
  ],
  [
    { extendedResourceClaimStatus: {} },
    {},
    "status.extendedResourceClaimStatus.requestMappings: Required value: at least one",
    "status.extendedResourceClaimStatus.resourceClaimName: Required value",
  ],
  [
    {
      extendedResourceClaimStatus: {
        resourceClaimName: "gpus",
        requestMappings: [{ containerName: "none", resourceName: "a.example/gpu", requestName: "A" }],
      },
    },
    {},
    'status.extendedResourceClaimStatus.requestMappings[0].containerName: Invalid value: "none": must match',
    'status.extendedResourceClaimStatus.requestName: Invalid value: "A": a lowercase RFC 1123 label must',
  ],
  [
    {
      containerStatuses: [
        { name: "c", allocatedResourcesStatus: [{ name: "claim:a/b" }, { name: "claim:a" }] },
        {
          name: "c",
          allocatedResourcesStatus: [
            { name: "a.example/b", resources: [{ resourceID: "1", health: "Ill", message: "" }] },
          ],
        },
        {
          name: "other",
          allocatedResourcesStatus: [
            {
              name: "a.example/b",
              resources: [
                { resourceID: "1", health: "Unknown", message: "a".repeat(1025) },
                { resourceID: "1", health: "Healthy" },
              ],
            },
          ],
        },
      ],
    },
    {
      containers: [{ ...container, resources: { claims: [{ name: "a", request: "b" }] } }],
      resourceClaims: [{ name: "a", resourceClaimName: "x" }],
    },
    'status.containerStatuses[0].allocatedResourcesStatus[1].name: Invalid value: "claim:a": must match one of the',
    'status.containerStatuses[1].allocatedResourcesStatus[0].name: Invalid value: "a.example/b": must match one of',
    'status.containerStatuses[1].allocatedResourcesStatus[0].resources[0].health: Unsupported value: "Ill": supp',
    "status.containerStatuses[1].allocatedResourcesStatus[0].resources[0].message: Required value: must be non-em",
    "status.containerStatuses[2].allocatedResourcesStatus[0].resources[0].message: Too long: may not be more than",
    'status.containerStatuses[2].allocatedResourcesStatus[0].resources[1].resourceID: Duplicate value: "1"',
  ],
])("rejects status %j for a pod with %j", (next, spec, ...errors) => {
  const found = statusErrors(next, {}, spec);
  expect(found.map((error, i) => error.slice(0, errors[i]?.length))).toEqual(errors);
});

it("allows unchanged legacy IP addresses", () => {
  const old = { podIP: "10.0.0.01", podIPs: [{ ip: "10.0.0.01" }] };
  expect(statusErrors({ ...old, phase: "Running", podIPs: [...old.podIPs] }, old)).toEqual([]);
});
