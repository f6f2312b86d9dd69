/** The types of a broken link: two objects that do not fit. */
import type { FieldToCheck } from "../../shared/contracts/request-trace";
import type { BackendProblem } from "./backends";

type Named = Readonly<{ name: string }>;
type OfKind = Named & Readonly<{ kind: string }>;
/** A port of the Service `name`, and the name of a workload whose pods it selects. */
type OfPort = Named & Readonly<{ port: number; workload: string }>;

export type ControllerCause =
  | "no-class"
  | "unknown-class"
  | "not-running"
  /** The route names no Gateway, or one that does not exist. */
  | "no-gateway"
  /** The Gateway's controller reports that it does not accept the route. */
  | "refused";

export type VolumeMismatch = "size" | "access-mode" | "class" | "volume-mode" | "selector";

export type MistypedTarget = Readonly<{ field: "kind" | "apiVersion"; written: string; expected: string }>;

/** The values of each kind of broken link. `name` is that of the object that refers to the other. */
export interface LinkValues {
  "no-pods-selected": Named;
  /** With `others-listen`, the pods of another selected workload do listen on `targetPort`. */
  "closed-port": OfPort &
    Readonly<{
      targetPort: number;
      cause: "not-listening" | "loopback-only" | "others-listen";
      openPorts: readonly number[];
      /** For `others-listen`: the selector's labels, as `app=web`. */
      labels?: readonly string[];
      /** For `loopback-only`: no setting says so any more, or none ever did. */
      mayBeOutdated?: true;
    }>;
  /** The Service has no TCP port, and the pods accept nothing else. */
  "wrong-protocol": OfPort & Readonly<{ protocol: string }>;
  "unknown-port-name": OfPort & Readonly<{ targetPort: string }>;
  /** `target` is the class, or the Gateway for the causes `no-gateway` and `refused`. It is "" if none is named. */
  "no-controller": OfKind &
    Readonly<{
      cause: ControllerCause;
      target: string;
      /** Set if the class's controller runs, but watches only this other namespace. */
      watched?: string;
    }>;
  "broken-backend": BackendProblem;
  /** The pods of `name` cannot resolve `host`, and the Service `service` is in `namespace`. */
  "wrong-namespace": Named & Readonly<{ host: string; service: string; namespace: string }>;
  /**
   * The pods of `name` cannot resolve `host`, which is no Service. `container` is set if the pod has one so named, and
   * `statefulSet` if `host` is meant for one of its pods. `podHost` is set instead if that pod has this other name,
   * and `serviceHost` if `host` is a malformed name of the Service that has this one.
   */
  "unknown-host": Named &
    Readonly<{ host: string; container?: string; statefulSet?: string; podHost?: string }> &
    Readonly<{ serviceHost?: string; lacks?: "namespace" | "svc" }>;
  /** The ExternalName `host` is meant for a Service, but does not resolve. With `isShort`, that Service exists. */
  "broken-alias": Named & Readonly<{ host: string; isShort?: true }>;
  /** The Ingress has a rule with `host` and no paths, and another with paths and no host. */
  "empty-rule": Named & Readonly<{ host: string }>;
  /** No pod waits for `target` yet, but the next one will. With `key`, the object exists, but lacks that key. */
  "missing-reference": OfKind & Readonly<{ targetKind: string; target: string; key?: string }>;
  /** `volume` is the free one that is closest to fitting. `wanted` and `offered` are "" for no class or label. */
  "volume-mismatch": Named &
    Readonly<{ volume: string; mismatch: VolumeMismatch; wanted: string; offered: string }>;
  /** With `mistyped`, the API has no such type, so the target cannot be found even if it exists. */
  "no-scale-target": Named & Readonly<{ targetKind: string; target: string; mistyped?: MistypedTarget }>;
  /** The autoscaler has a utilization target for `resource`, which a container of `target` does not request. */
  "no-request": Named & Readonly<{ target: string; container: string; resource: string }>;
  "empty-budget": Named;
}

/** Two objects that do not fit, each as `KIND/NAMESPACE/NAME`. A pod is named by the owner of its template. */
export interface LinkEnds {
  /** The object that refers to the other. */
  readonly from: string;
  /** It may not exist. Absent if nothing is named or matched, as for a selector, a class or a claim. */
  readonly to?: string;
}

/** The name, key, port or labels that were probably meant. */
export interface Similar {
  readonly name: string;
  /** Set if an object has the same name, or a pod the same labels, in this other namespace. */
  readonly namespace?: string;
  /** Set if `name` is a workload of this kind that the newest apply could not create. */
  readonly rejectedKind?: string;
  /** Set if `name` is a deleted workload of this kind, whose pods the selector matched. */
  readonly deletedKind?: string;
}

export interface LinkDetails {
  readonly link: LinkEnds;
  readonly check: FieldToCheck;
  readonly similar?: Similar;
}

export type BrokenLink = {
  [Key in keyof LinkValues]: LinkDetails & {
    readonly key: Key;
    readonly values: LinkValues[Key];
    /** Kubernetes' own message. */
    readonly message?: string;
    /** For a route: the id of its Gateway, if that exists. */
    readonly gateway?: string;
  };
}[keyof LinkValues];
