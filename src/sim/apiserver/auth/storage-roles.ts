import type { PolicyRule } from "../../api/types";
import { EVENTS, LIST_WATCH, READ, rule } from "./policy-rule";

/** What each controller of volumes and claims needs. */
export const STORAGE_CONTROLLERS: Readonly<Record<string, readonly PolicyRule[]>> = {
  "persistent-volume-binder": [
    rule([...READ, "update", "create", "delete"], "", "persistentvolumes"),
    rule(["update"], "", "persistentvolumes/status"),
    rule([...READ, "update"], "", "persistentvolumeclaims"),
    rule(["update"], "", "persistentvolumeclaims/status"),
    rule([...READ, "create", "delete"], "", "pods"),
    rule(READ, "storage.k8s.io", "storageclasses"),
    rule(READ, "", "nodes"),
    EVENTS,
  ],
  "attachdetach-controller": [
    rule(LIST_WATCH, "", "persistentvolumes", "persistentvolumeclaims"),
    rule([...READ, "create", "delete"], "storage.k8s.io", "volumeattachments"),
    rule(READ, "storage.k8s.io", "csidrivers", "csinodes"),
    rule(READ, "", "nodes"),
    rule(["patch", "update"], "", "nodes/status"),
    rule(LIST_WATCH, "", "pods"),
    EVENTS,
  ],
  "ephemeral-volume-controller": [
    rule(READ, "", "pods"),
    rule(["update"], "", "pods/finalizers"),
    rule([...READ, "create"], "", "persistentvolumeclaims"),
    EVENTS,
  ],
  "expand-controller": [
    rule([...READ, "patch", "update"], "", "persistentvolumes"),
    rule(["patch", "update"], "", "persistentvolumeclaims/status"),
    rule(READ, "", "persistentvolumeclaims"),
    rule(READ, "storage.k8s.io", "storageclasses"),
    EVENTS,
  ],
  "pvc-protection-controller": [
    rule([...READ, "update"], "", "persistentvolumeclaims"),
    rule(READ, "", "pods"),
    EVENTS,
  ],
  "pv-protection-controller": [rule([...READ, "update"], "", "persistentvolumes"), EVENTS],
};

/** What the controller of claims of devices needs. The controller manager has it: no role more at each boot. */
export const DEVICE_CLAIMS: readonly PolicyRule[] = [
  rule(["get"], "", "pods"),
  rule(["update", "patch"], "", "pods/finalizers", "pods/status"),
  rule([...READ, "create", "delete", "update", "patch"], "resource.k8s.io", "resourceclaims"),
  rule(["update", "patch"], "resource.k8s.io", "resourceclaims/status"),
];
